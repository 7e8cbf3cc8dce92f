package dev.millrace.broker.tls;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.UnrecoverableKeyException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.crypto.BadPaddingException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.network.ConnectionMode;
import org.apache.kafka.common.security.auth.SslEngineFactory;
import org.apache.kafka.common.security.ssl.SslFactory;
import org.jspecify.annotations.Nullable;

/**
 * One checked version of a key store and a trust store.
 *
 * @param firstToExpire of the own certificate and its issuers; null without a key store
 * @param endpointIdentification how a client verifies the host name; null or empty if it does not
 */
record LoadedStores(
        SslFactory factory,
        @Nullable X509Certificate firstToExpire,
        @Nullable String endpointIdentification) {

    /**
     * Reads the stores.
     *
     * @param trustsItself whether the trust store must accept the own certificate
     * @throws ConfigException with one line, which has no secret
     */
    static LoadedStores load(ConnectionMode mode, Map<String, Object> configs, boolean trustsItself, Instant now) {
        List<StoreFile> files = StoreFile.of(configs);
        files.forEach(file -> file.check(configs));
        LoadedStores loaded;
        try {
            SslFactory factory = new SslFactory(mode);
            factory.configure(new HashMap<>(configs));
            // Unknown protocols and cipher suites fail only here.
            factory.createSslEngine("", 0);
            loaded = new LoadedStores(factory, checkKeys(mode, factory.sslEngineFactory(), configs, now), (String)
                    configs.get(SslConfigs.SSL_ENDPOINT_IDENTIFICATION_ALGORITHM_CONFIG));
        } catch (ConfigException e) {
            throw e;
        } catch (GeneralSecurityException | RuntimeException e) {
            throw explained(e, files);
        }
        if (trustsItself) {
            requireOwnTrust(configs);
        }
        return loaded;
    }

    private static @Nullable X509Certificate checkKeys(
            ConnectionMode mode, SslEngineFactory engines, Map<String, Object> configs, Instant now)
            throws GeneralSecurityException {
        boolean isPlugin = configs.get(SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG) != null;
        KeyStore store = engines.keystore();
        if (store == null) {
            // A plugin or a provider's key manager may get its keys elsewhere.
            if (mode == ConnectionMode.SERVER && !isPlugin && configs.get("security.providers") == null) {
                throw new ConfigException(SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG
                        + " is not set: name the file with the server's key and certificate");
            }
            return null;
        }
        Object password = configs.get(SslConfigs.SSL_KEY_PASSWORD_CONFIG);
        if (password == null) {
            password = configs.get(SslConfigs.SSL_KEYSTORE_PASSWORD_CONFIG);
        }
        try {
            return OwnCertificates.check(
                    store, password instanceof Password set ? set.value().toCharArray() : null, !isPlugin, now);
        } catch (ConfigException e) {
            Object location = configs.get(SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG);
            String setting = location == null
                    ? SslConfigs.SSL_KEYSTORE_CERTIFICATE_CHAIN_CONFIG
                    : SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG + "=" + location;
            throw new ConfigException(setting + ": " + e.getMessage());
        }
    }

    /** Lets Kafka's factory shake hands with itself. */
    private static void requireOwnTrust(Map<String, Object> configs) {
        try (SslFactory trial = new SslFactory(ConnectionMode.SERVER, null, true)) {
            trial.configure(new HashMap<>(configs));
        } catch (ConfigException e) {
            ConfigException error = new ConfigException(
                    "brokers with these settings can't connect to each other: add the issuer of"
                            + " the own certificate to the trust store, and use a certificate for both servers and clients");
            error.initCause(e);
            throw error;
        }
    }

    private static ConfigException explained(Exception failure, List<StoreFile> files) {
        Set<String> messages = new LinkedHashSet<>();
        boolean wrongPassword = false;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            wrongPassword |= cause instanceof UnrecoverableKeyException || cause instanceof BadPaddingException;
            if (cause.getCause() == null || !cause.getCause().toString().equals(cause.getMessage())) {
                messages.add(cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage());
            }
        }
        if (!wrongPassword) {
            return new ConfigException("the ssl settings can't be used: "
                    + String.join(": ", messages).replaceAll("\\s+", " "));
        }
        return files.stream()
                .filter(file ->
                        !file.isPem() && String.valueOf(failure.getMessage()).contains(" " + file.path() + " "))
                .findFirst()
                .map(file -> file.refused(file.prefix() + "password is wrong, or the file is damaged"))
                .orElseGet(() -> new ConfigException(
                        SslConfigs.SSL_KEY_PASSWORD_CONFIG + " is wrong or missing: set the password of the key"));
    }
}
