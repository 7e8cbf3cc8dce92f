package dev.millrace.server.login;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.authenticator.DefaultLogin;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/**
 * A listener of the brokers at which users log in.
 *
 * @param mechanisms those that it may have enabled, in the order in which they are tried
 * @param tls the {@code ssl.*} settings of a client
 * @param subjectClaim the claim of a token that names the user
 */
public record SaslListener(
        String bootstrapServers,
        SecurityProtocol protocol,
        List<String> mechanisms,
        Map<String, Object> tls,
        String subjectClaim) {

    public static final List<String> PASSWORD_MECHANISMS = List.of("SCRAM-SHA-512", "SCRAM-SHA-256", "PLAIN");
    public static final String TOKEN_MECHANISM = OAuthBearerLoginModule.OAUTHBEARER_MECHANISM;

    public SaslListener {
        // A client ignores its password on another protocol, so each password would seem right.
        if (!hasSasl(protocol)) {
            throw new IllegalArgumentException(protocol + " verifies no login");
        }
    }

    public static boolean hasSasl(SecurityProtocol protocol) {
        return protocol == SecurityProtocol.SASL_PLAINTEXT || protocol == SecurityProtocol.SASL_SSL;
    }

    /** Returns a client's settings for each mechanism that takes a password. */
    List<Map<String, Object>> clientSettings(Credential.Password credential) {
        String options = "username=" + quote(credential.user()) + " password=" + quote(credential.password());
        return mechanisms.stream()
                .filter(PASSWORD_MECHANISMS::contains)
                .map(mechanism -> Map.copyOf(clientSettings(
                        mechanism,
                        mechanism.equals("PLAIN") ? PlainLoginModule.class : ScramLoginModule.class,
                        options)))
                .toList();
    }

    /** Returns a client's settings, if the listener takes tokens. */
    List<Map<String, Object>> clientSettings(Credential.Token credential) {
        if (!mechanisms.contains(TOKEN_MECHANISM)) {
            return List.of();
        }
        Map<String, Object> settings = clientSettings(
                TOKEN_MECHANISM, OAuthBearerLoginModule.class, GivenToken.OPTION + "=" + quote(credential.text()));
        settings.put(SaslConfigs.SASL_LOGIN_CALLBACK_HANDLER_CLASS, GivenToken.class);
        settings.put(
                SaslConfigs.SASL_LOGIN_CLASS, DefaultLogin.class); // The usual one has a thread to renew the token.
        return List.of(Map.copyOf(settings));
    }

    private Map<String, Object> clientSettings(String mechanism, Class<?> module, String options) {
        Map<String, Object> settings = new HashMap<>(tls);
        settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers);
        settings.put(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, protocol.name);
        settings.put(SaslConfigs.SASL_MECHANISM, mechanism);
        settings.put(SaslConfigs.SASL_JAAS_CONFIG, new Password(module.getName() + " required " + options + ";"));
        return settings;
    }

    /** Quotes for {@link java.io.StreamTokenizer}, which ends a string at a line break too, and reads octal escapes. */
    private static String quote(String text) {
        var quoted = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            quoted.append(c < ' ' || c == '"' || c == '\\' ? String.format("\\%03o", (int) c) : String.valueOf(c));
        }
        return quoted.append('"').toString();
    }

    @Override
    public String toString() {
        return protocol + "://" + bootstrapServers;
    }
}
