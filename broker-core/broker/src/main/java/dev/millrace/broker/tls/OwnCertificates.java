package dev.millrace.broker.tls;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/** Checks the entries of a key store. The JDK loads an expired certificate or a foreign key, and then every handshake fails. */
final class OwnCertificates {

    private static final Map<String, String> SIGNATURES =
            Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA", "EdDSA", "EdDSA", "DSA", "SHA256withDSA");

    private OwnCertificates() {}

    /**
     * Returns the certificate that expires first, among those that are valid in the chains of valid entries.
     *
     * @param keyPassword null if the keys have none, or can't leave the store
     * @throws ConfigException unless the store has a valid certificate with its key
     */
    static X509Certificate check(KeyStore store, char @Nullable [] keyPassword, boolean hasKeys, Instant now)
            throws GeneralSecurityException {
        List<X509Certificate> valid = new ArrayList<>();
        String problem = "the key store has no private key; use a store with the key and its certificate";
        for (String alias : Collections.list(store.aliases())) {
            if (!store.isKeyEntry(alias) || !(store.getCertificate(alias) instanceof X509Certificate own)) {
                continue;
            }
            if (now.isAfter(own.getNotAfter().toInstant())) {
                problem = name(own) + " expired at " + own.getNotAfter().toInstant() + "; renew it";
            } else if (now.isBefore(own.getNotBefore().toInstant())) {
                problem = name(own) + " is not valid before "
                        + own.getNotBefore().toInstant() + "; check this machine's clock";
            } else if (hasKeys && store.getKey(alias, keyPassword) instanceof PrivateKey key && !match(key, own)) {
                throw new ConfigException("the private key does not belong to " + name(own)
                        + "; use its key, and put that certificate first in the chain");
            } else {
                for (Certificate link : store.getCertificateChain(alias)) {
                    if (link instanceof X509Certificate issued
                            && !now.isAfter(issued.getNotAfter().toInstant())) {
                        valid.add(issued);
                    }
                }
            }
        }
        if (valid.isEmpty()) {
            throw new ConfigException(problem);
        }
        return Collections.min(valid, Comparator.comparing(X509Certificate::getNotAfter));
    }

    static String name(X509Certificate certificate) {
        return "the certificate " + certificate.getSubjectX500Principal().getName();
    }

    private static boolean match(PrivateKey key, X509Certificate certificate) throws GeneralSecurityException {
        String algorithm = SIGNATURES.get(key.getAlgorithm());
        if (algorithm == null) {
            return true;
        }
        if (!key.getAlgorithm().equals(certificate.getPublicKey().getAlgorithm())) {
            return false;
        }
        Signature signer = Signature.getInstance(algorithm);
        signer.initSign(key);
        Signature verifier = Signature.getInstance(algorithm);
        verifier.initVerify(certificate.getPublicKey());
        try {
            return verifier.verify(signer.sign());
        } catch (SignatureException e) {
            // The keys differ in length.
            return false;
        }
    }
}
