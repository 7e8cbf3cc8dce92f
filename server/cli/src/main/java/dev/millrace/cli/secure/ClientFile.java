package dev.millrace.cli.secure;

import static org.apache.kafka.clients.CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG;
import static org.apache.kafka.clients.CommonClientConfigs.SECURITY_PROTOCOL_CONFIG;
import static org.apache.kafka.common.config.SaslConfigs.SASL_JAAS_CONFIG;
import static org.apache.kafka.common.config.SaslConfigs.SASL_MECHANISM;
import static org.apache.kafka.common.config.SslConfigs.SSL_KEYSTORE_CERTIFICATE_CHAIN_CONFIG;
import static org.apache.kafka.common.config.SslConfigs.SSL_KEYSTORE_KEY_CONFIG;
import static org.apache.kafka.common.config.SslConfigs.SSL_KEYSTORE_TYPE_CONFIG;
import static org.apache.kafka.common.config.SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG;
import static org.apache.kafka.common.config.SslConfigs.SSL_TRUSTSTORE_TYPE_CONFIG;

import dev.millrace.cli.access.LoginFile;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/**
 * Writes the files of {@code --command-config}, which Kafka's clients and tools read too.
 *
 * @param shared the settings that all users of the cluster have: further addresses, and the trusted certificates
 */
public record ClientFile(String bootstrapServers, boolean usesTls, Map<String, String> shared) {

    /** Leaves out all that could be a part of another user's login, such as an address with a password. */
    private static final Pattern SHARED = Pattern.compile(
            "(?s)(" + Pattern.quote(LoginFile.URL)
                    + "|schema\\.registry\\.url)=[^@]*|(schema\\.registry\\.)?ssl\\."
                    + "(truststore\\.\\w+|protocol|enabled\\.protocols|cipher\\.suites|endpoint\\.identification\\.algorithm)=.*");

    /** Returns the file for further users of the cluster that these client settings reach. */
    public static ClientFile like(String bootstrapServers, Map<String, String> settings) {
        Map<String, String> shared = new TreeMap<>(settings);
        shared.entrySet()
                .removeIf(setting -> !SHARED.matcher(setting.toString()).matches());
        String protocol = settings.getOrDefault(SECURITY_PROTOCOL_CONFIG, "");
        return new ClientFile(
                bootstrapServers, protocol.toUpperCase(Locale.ROOT).endsWith("SSL"), shared);
    }

    /** Returns a file that contains the trusted certificates, so that it works on any machine. */
    static ClientFile trusting(String certificates, String bootstrapServers, String urls) {
        Map<String, String> shared = new LinkedHashMap<>();
        if (!urls.isEmpty()) {
            shared.put(LoginFile.URL, urls);
        }
        shared.put(SSL_TRUSTSTORE_TYPE_CONFIG, "PEM");
        shared.put(SSL_TRUSTSTORE_CERTIFICATES_CONFIG, certificates);
        return new ClientFile(bootstrapServers, true, shared);
    }

    public String withPassword(String user, ScramMechanism mechanism, String password) {
        return text(
                user,
                usesTls ? "SASL_SSL" : "SASL_PLAINTEXT",
                Map.of(SASL_MECHANISM, mechanism.mechanismName(), SASL_JAAS_CONFIG, jaasConfig(user, password)));
    }

    String withCertificate(String user, Credential credential) {
        return text(user, "SSL", keyStore(credential));
    }

    static Map<String, String> keyStore(Credential credential) {
        return Map.of(
                SSL_KEYSTORE_TYPE_CONFIG,
                "PEM",
                SSL_KEYSTORE_KEY_CONFIG,
                Pem.of(credential.key()),
                SSL_KEYSTORE_CERTIFICATE_CHAIN_CONFIG,
                Pem.of(credential.certificate()));
    }

    private String text(String user, String protocol, Map<String, String> login) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put(BOOTSTRAP_SERVERS_CONFIG, bootstrapServers);
        settings.put(SECURITY_PROTOCOL_CONFIG, protocol);
        settings.putAll(new TreeMap<>(login));
        settings.putAll(shared);
        return "# The login of " + user.replaceAll("[^ -~]", "?")
                + ", for --command-config and for Kafka's clients. Keep it secret.\n" + PropertiesText.of(settings);
    }

    static String jaasConfig(String user, String password) {
        return ScramLoginModule.class.getName() + " required username=" + quote(user) + " password=" + quote(password)
                + ";";
    }

    private static String quote(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /** Leaves out the settings, which may have the password of a trust store. */
    @Override
    public String toString() {
        return bootstrapServers;
    }
}
