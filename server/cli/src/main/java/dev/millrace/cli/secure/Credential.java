package dev.millrace.cli.secure;

import java.security.PrivateKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;

/** A private key with its certificate. */
record Credential(PrivateKey key, X509Certificate certificate) {

    Instant expiry() {
        return certificate.getNotAfter().toInstant();
    }

    /** Returns the host names and addresses for which the certificate is valid. */
    List<String> hosts() {
        try {
            var names = certificate.getSubjectAlternativeNames();
            return names == null
                    ? List.of()
                    : names.stream().map(name -> String.valueOf(name.get(1))).toList();
        } catch (CertificateParsingException e) {
            throw new IllegalStateException("A parsed certificate has valid extensions", e);
        }
    }

    /** Leaves out the key. */
    @Override
    public String toString() {
        return certificate.getSubjectX500Principal().getName();
    }
}
