package dev.millrace.broker.sasl;

import static org.apache.kafka.common.config.SaslConfigs.SASL_CLIENT_CALLBACK_HANDLER_CLASS;
import static org.apache.kafka.common.config.SaslConfigs.SASL_LOGIN_CALLBACK_HANDLER_CLASS;
import static org.apache.kafka.common.config.SaslConfigs.SASL_OAUTHBEARER_JWT_VALIDATOR_CLASS;
import static org.apache.kafka.common.config.internals.BrokerSecurityConfigs.SASL_SERVER_CALLBACK_HANDLER_CLASS_CONFIG;

import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import javax.security.auth.login.LoginException;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.internals.SecurityManagerCompatibility;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.authenticator.DefaultLogin;
import org.apache.kafka.common.security.authenticator.LoginManager;
import org.apache.kafka.common.security.authenticator.SaslClientCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.ClientJwtValidator;
import org.apache.kafka.common.security.oauthbearer.DefaultJwtValidator;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerRefreshingLogin;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslClientCallbackHandler;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Owns the credentials with which this node logs in to one listener of other nodes, and renews its OAuth token. Any thread. */
public final class NodeLogin implements AutoCloseable {

    private final MechanismSettings settings;
    private final LoginManager credentials;
    private final AuthenticateCallbackHandler handler;

    private NodeLogin(MechanismSettings settings, JaasContext jaas) throws LoginException {
        boolean oauth = settings.mechanism.equals(MechanismSettings.OAUTHBEARER);
        Map<String, Object> configs = settings.forPlugins();
        // The other nodes verify the token. With a JWKS URL, the default would start a thread that never stops.
        configs.replace(SASL_OAUTHBEARER_JWT_VALIDATOR_CLASS, DefaultJwtValidator.class, ClientJwtValidator.class);
        Class<?> type = (Class<?>) configs.get(SASL_CLIENT_CALLBACK_HANDLER_CLASS);
        if (type == null) {
            type = oauth ? OAuthBearerSaslClientCallbackHandler.class : SaslClientCallbackHandler.class;
        }
        this.settings = settings;
        this.handler = Utils.newInstance(type.asSubclass(AuthenticateCallbackHandler.class));
        handler.configure(configs, settings.mechanism, jaas.configurationEntries());
        this.credentials = LoginManager.acquireLoginManager(
                jaas, settings.mechanism, oauth ? OAuthBearerRefreshingLogin.class : DefaultLogin.class, configs);
    }

    /**
     * Reads the credentials, or gets the first token. May block.
     *
     * @param setting the setting that names the mechanism
     * @param configs the listener's settings, with their types and defaults
     * @throws ConfigException with a one-line message for the user
     */
    public static NodeLogin open(String listener, String setting, String mechanism, Map<String, Object> configs) {
        MechanismSettings settings = new MechanismSettings(listener, setting, mechanism, configs);
        JaasContext jaas = requireCredentials(settings);
        try {
            return AllowedLocations.during(settings, () -> new NodeLogin(settings, jaas));
        } catch (Exception e) {
            throw new ConfigException("This node can't get its " + mechanism + " credentials for the listener "
                    + listener + ": " + MechanismSettings.rootMessage(e));
        }
    }

    private static JaasContext requireCredentials(MechanismSettings settings) {
        String purpose = "Nodes log in to the listener " + settings.listener + " with " + settings.mechanism;
        JaasContext jaas = settings.jaas();
        if (settings.mechanism.equals(MechanismSettings.OAUTHBEARER)) {
            if (jaas == null) {
                throw settings.needsJaas(purpose, OAuthBearerLoginModule.class.getName() + " required;");
            }
            if (settings.own(SASL_LOGIN_CALLBACK_HANDLER_CLASS) == null
                    && settings.own(SASL_SERVER_CALLBACK_HANDLER_CLASS_CONFIG) == null) {
                throw new ConfigException(purpose + ", but this node would send an unsigned token: set "
                        + settings.fullName(SASL_LOGIN_CALLBACK_HANDLER_CLASS) + "="
                        + OAuthBearerLoginCallbackHandler.class.getName());
            }
            return jaas;
        }
        String module = settings.mechanism.equals(MechanismSettings.PLAIN)
                ? PlainLoginModule.class.getName()
                : ScramLoginModule.class.getName();
        if (jaas == null || (settings.get(SASL_CLIENT_CALLBACK_HANDLER_CLASS) == null && lacksPassword(jaas, module))) {
            throw settings.needsJaas(purpose, module + " required username=\"NAME\" password=\"PASSWORD\";");
        }
        return jaas;
    }

    /** Another login module may get its password elsewhere. */
    private static boolean lacksPassword(JaasContext jaas, String module) {
        return jaas.configurationEntries().stream()
                .allMatch(entry -> entry.getLoginModuleName().equals(module)
                        && !(entry.getOptions().containsKey("username")
                                && entry.getOptions().containsKey("password")));
    }

    public String mechanism() {
        return settings.mechanism;
    }

    /** Starts one login. */
    public Exchange newExchange(String host) {
        return new Exchange(host);
    }

    @Override
    public void close() {
        credentials.release();
        handler.close();
    }

    /** The client's side of one login. One thread at a time. */
    public final class Exchange {

        private final String host;
        private @Nullable SaslClient client;

        private Exchange(String host) {
            this.host = host;
        }

        /**
         * Returns the next token; null if the login is complete. May block, and SCRAM computes for milliseconds.
         *
         * @param challenge the server's last answer; empty for the first token
         * @throws SaslAuthenticationException if this node has no credentials, or the server has not proved that it knows them
         */
        public byte @Nullable [] respond(byte[] challenge) {
            Callable<byte @Nullable []> step = () -> evaluate(challenge);
            try {
                return SecurityManagerCompatibility.get().callAs(credentials.subject(), step);
            } catch (CompletionException e) {
                throw new SaslAuthenticationException(MechanismSettings.rootMessage(e));
            }
        }

        private byte @Nullable [] evaluate(byte[] challenge) throws SaslException {
            if (client == null) {
                client = Sasl.createSaslClient(
                        new String[] {settings.mechanism}, null, "kafka", host, settings.forPlugins(), handler);
            }
            if (client == null) {
                throw new SaslException("the JAAS entry has no login module for " + settings.mechanism);
            }
            return client.isComplete() ? null : client.evaluateChallenge(challenge);
        }
    }
}
