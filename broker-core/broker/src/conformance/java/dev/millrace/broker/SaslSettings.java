package dev.millrace.broker;

import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.security.oauthbearer.internals.secured.BasicOAuthBearerToken;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/** Builds the settings with which tests log in. */
public final class SaslSettings {

    private SaslSettings() {}

    /** @param secret a password, or a token */
    static Map<String, Object> client(String mechanism, String user, String secret) {
        if (mechanism.equals("OAUTHBEARER")) {
            return Map.of(
                    "security.protocol",
                    "SASL_PLAINTEXT",
                    "sasl.mechanism",
                    mechanism,
                    "sasl.jaas.config",
                    OAuthBearerLoginModule.class.getName() + " required token=\"" + secret + "\";",
                    "sasl.login.callback.handler.class",
                    GivenToken.class);
        }
        return Map.of(
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                jaas(mechanism, "username=\"" + user + "\" password=\"" + secret + "\""));
    }

    static String jaas(String mechanism, String options) {
        Class<?> module = mechanism.equals("PLAIN") ? PlainLoginModule.class : ScramLoginModule.class;
        return module.getName() + " required " + options + ";";
    }

    /** Sends the JAAS option "token" unread, where Kafka's own handler would refuse a bad token itself. */
    public static final class GivenToken implements AuthenticateCallbackHandler {
        private String token;

        @Override
        public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> jaas) {
            token = (String) jaas.get(0).getOptions().get("token");
        }

        @Override
        public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
            if (!(callbacks[0] instanceof OAuthBearerTokenCallback callback)) {
                throw new UnsupportedCallbackException(callbacks[0]);
            }
            long nowMs = System.currentTimeMillis();
            callback.token(new BasicOAuthBearerToken(token, Set.of(), nowMs + 3_600_000, "unread", nowMs));
        }

        @Override
        public void close() {}
    }
}
