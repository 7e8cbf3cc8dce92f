package dev.millrace.schemas.client;

import java.util.HashMap;
import java.util.Map;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/** Applies the settings {@code schema.registry.ssl.*}, which have the meanings of Kafka's. Any thread. */
final class Tls {

    private final SSLSocketFactory sockets;
    private final boolean checksHostName;

    Tls(RegistryConfig config) {
        Map<String, Object> settings = new HashMap<>();
        config.values().forEach((name, value) -> {
            if (name.startsWith(RegistryConfig.CLIENT_PREFIX)) {
                settings.put(name.substring(RegistryConfig.CLIENT_PREFIX.length()), value);
            }
        });
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(settings);
            sockets = factory.sslContext().getSocketFactory();
        } catch (KafkaException e) {
            throw new ConfigException("The settings schema.registry.ssl.* can't be used: " + e.getMessage());
        }
        checksHostName = !"".equals(settings.get(SslConfigs.SSL_ENDPOINT_IDENTIFICATION_ALGORITHM_CONFIG));
    }

    void applyTo(HttpsURLConnection connection) {
        connection.setSSLSocketFactory(sockets);
        if (!checksHostName) {
            connection.setHostnameVerifier((host, session) -> true);
        }
    }
}
