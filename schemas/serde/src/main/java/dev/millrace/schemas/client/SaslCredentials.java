package dev.millrace.schemas.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import javax.security.auth.login.LoginException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.authenticator.LoginManager;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerRefreshingLogin;

/** Turns the SASL settings of a Kafka client into the Authorization header of HTTP. Any thread. */
public final class SaslCredentials {

    private SaslCredentials() {}

    /**
     * Returns the header for the user and password in {@code sasl.jaas.config}.
     *
     * @throws ConfigException when it has none
     */
    public static String basic(Map<String, ?> settings) {
        Map<String, ?> options =
                jaas(parse(settings)).configurationEntries().get(0).getOptions();
        if (!options.containsKey("username") || !options.containsKey("password")) {
            throw malformed();
        }
        String login = options.get("username") + ":" + options.get("password");
        return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
    }

    /**
     * Returns a source of the header for an OAUTHBEARER login. It gets a token at its first call, and another before that one
     * expires. It throws {@link KafkaException} when the issuer gives none.
     */
    public static Supplier<String> bearer(Map<String, ?> settings) {
        return new Tokens(parse(settings));
    }

    /**
     * Checks the syntax of {@code sasl.jaas.config}. Kafka's own error may quote a part of the password.
     *
     * @throws ConfigException when it is malformed
     */
    public static void check(String jaasConfig) {
        jaas(parse(Map.of(SaslConfigs.SASL_JAAS_CONFIG, jaasConfig)));
    }

    /** Keeps the settings that only a login handler knows. */
    private static Map<String, Object> parse(Map<String, ?> settings) {
        Map<String, Object> parsed = new HashMap<>(settings);
        parsed.putAll(new ConfigDef().withClientSaslSupport().parse(settings));
        return parsed;
    }

    private static JaasContext jaas(Map<String, Object> parsed) {
        try {
            return JaasContext.loadClientContext(parsed);
        } catch (IllegalArgumentException | SecurityException e) {
            throw malformed(); // The cause may quote a password.
        }
    }

    private static ConfigException malformed() {
        return new ConfigException(SaslConfigs.SASL_JAAS_CONFIG
                + " is missing or malformed: expected MODULE required username=\"NAME\" password=\"PASSWORD\";");
    }

    /** Holds no login open, since its refreshing thread would need closing. */
    private static final class Tokens implements Supplier<String> {
        private final Map<String, Object> settings;
        private final JaasContext jaas;
        private String header = "";
        private long renewalMs;

        Tokens(Map<String, Object> settings) {
            this.settings = settings;
            this.jaas = jaas(settings);
        }

        @Override
        public synchronized String get() {
            long nowMs = System.currentTimeMillis();
            if (nowMs >= renewalMs) {
                OAuthBearerToken token = fetch();
                header = "Bearer " + token.value();
                renewalMs = nowMs + (token.lifetimeMs() - nowMs) / 2;
            }
            return header;
        }

        private OAuthBearerToken fetch() {
            try {
                LoginManager login = LoginManager.acquireLoginManager(
                        jaas, OAuthBearerLoginModule.OAUTHBEARER_MECHANISM, OAuthBearerRefreshingLogin.class, settings);
                try {
                    return login.subject().getPrivateCredentials(OAuthBearerToken.class).stream()
                            .findAny()
                            .orElseThrow(() -> new LoginException("the login handler gives none"));
                } finally {
                    login.release();
                }
            } catch (LoginException e) {
                throw new KafkaException(
                        "no token for the login (" + e.getMessage()
                                + "): check sasl.jaas.config and sasl.oauthbearer.*",
                        e);
            }
        }
    }
}
