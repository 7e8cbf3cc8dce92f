package dev.millrace.broker.sasl;

import static org.apache.kafka.common.config.SaslConfigs.SASL_OAUTHBEARER_EXPECTED_AUDIENCE;
import static org.apache.kafka.common.config.SaslConfigs.SASL_OAUTHBEARER_EXPECTED_ISSUER;
import static org.apache.kafka.common.config.SaslConfigs.SASL_OAUTHBEARER_JWKS_ENDPOINT_REFRESH_MS;
import static org.apache.kafka.common.config.SaslConfigs.SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MAX_MS;
import static org.apache.kafka.common.config.SaslConfigs.SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MS;
import static org.apache.kafka.common.config.SaslConfigs.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL;
import static org.apache.kafka.common.config.SaslConfigs.SASL_OAUTHBEARER_JWT_VALIDATOR_CLASS;

import java.net.URL;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.security.oauthbearer.BrokerJwtValidator;
import org.apache.kafka.common.security.oauthbearer.ClientJwtValidator;
import org.apache.kafka.common.security.oauthbearer.DefaultJwtValidator;
import org.apache.kafka.common.security.oauthbearer.JwtValidator;
import org.apache.kafka.common.security.oauthbearer.JwtValidatorException;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerExtensionsValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.internals.secured.CloseableVerificationKeyResolver;
import org.apache.kafka.common.security.oauthbearer.internals.secured.ConfigurationUtils;
import org.apache.kafka.common.security.oauthbearer.internals.secured.JaasOptionsUtils;
import org.apache.kafka.common.security.oauthbearer.internals.secured.JwksFileVerificationKeyResolver;
import org.apache.kafka.common.security.oauthbearer.internals.secured.RefreshingHttpsJwks;
import org.apache.kafka.common.security.oauthbearer.internals.secured.RefreshingHttpsJwksVerificationKeyResolver;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.jose4j.http.Get;
import org.jose4j.jwk.HttpsJwks;
import org.jose4j.jwt.consumer.ErrorCodes;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.lang.UnresolvableKeyException;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the signature and the claims of OAuth tokens with Kafka's validator. Stands in for Kafka's
 * OAuthBearerValidatorCallbackHandler, which logs each refused token and never stops the thread that reads the keys.
 */
final class TokenCheck implements CredentialCheck {

    private static final Map<Integer, String> FAULTS = Map.of(
            ErrorCodes.EXPIRED, "the token has expired",
            ErrorCodes.NOT_YET_VALID, "the token is not valid yet",
            ErrorCodes.SIGNATURE_INVALID, "the token's signature is wrong",
            ErrorCodes.EXPIRATION_MISSING, "the token has no claim exp",
            ErrorCodes.ISSUED_AT_MISSING, "the token has no claim iat",
            ErrorCodes.AUDIENCE_MISSING, "the token has no audience",
            ErrorCodes.AUDIENCE_INVALID, "the token's audience is not in sasl.oauthbearer.expected.audience",
            ErrorCodes.ISSUER_MISSING, "the token has no issuer",
            ErrorCodes.ISSUER_INVALID, "the token's issuer is not sasl.oauthbearer.expected.issuer");

    private final JwtValidator validator;
    private final @Nullable CloseableVerificationKeyResolver keys;

    private TokenCheck(JwtValidator validator, @Nullable CloseableVerificationKeyResolver keys) {
        this.validator = validator;
        this.keys = keys;
    }

    /**
     * Reads the keys, and keeps them up to date until {@link #close}.
     *
     * @throws ConfigException if the settings would not verify signature, issuer and audience, or the keys can't be read
     */
    static TokenCheck open(MechanismSettings settings) {
        Class<?> type = (Class<?>) Objects.requireNonNull(settings.get(SASL_OAUTHBEARER_JWT_VALIDATOR_CLASS));
        boolean withKeys = type == DefaultJwtValidator.class || type == BrokerJwtValidator.class;
        if (type == ClientJwtValidator.class) {
            throw new ConfigException(SASL_OAUTHBEARER_JWT_VALIDATOR_CLASS + "=" + type.getName()
                    + " verifies no signature: remove the setting");
        }
        if (withKeys && settings.get(SASL_OAUTHBEARER_JWKS_ENDPOINT_URL) == null) {
            throw new ConfigException("The listener " + settings.listener + " has OAUTHBEARER, but no keys to verify"
                    + " tokens: set " + SASL_OAUTHBEARER_JWKS_ENDPOINT_URL + " to the JWKS of their issuer");
        }
        if (withKeys) {
            require(settings, SASL_OAUTHBEARER_EXPECTED_ISSUER, "any issuer that shares the keys", "iss");
            require(settings, SASL_OAUTHBEARER_EXPECTED_AUDIENCE, "no audience", "aud");
        }
        List<AppConfigurationEntry> jaas = settings.jaasEntries();
        try {
            return AllowedLocations.during(
                    settings, () -> withKeys ? withKeys(settings, jaas) : withPlugin(type, settings, jaas));
        } catch (Exception e) {
            throw new ConfigException(
                    (withKeys ? SASL_OAUTHBEARER_JWKS_ENDPOINT_URL : SASL_OAUTHBEARER_JWT_VALIDATOR_CLASS)
                            + " of the listener " + settings.listener + " can't be used: "
                            + MechanismSettings.rootMessage(e));
        }
    }

    /** Kafka's validator skips the check of a claim whose setting is missing or empty. */
    private static void require(MechanismSettings settings, String name, String accepted, String claim) {
        Object value = settings.get(name);
        if (value == null
                || (value instanceof List<?> list
                        ? list.isEmpty()
                        : value.toString().isBlank())) {
            throw new ConfigException("The listener " + settings.listener + " would accept tokens with " + accepted
                    + ": set " + name + " to the claim " + claim + " of your tokens");
        }
    }

    private static TokenCheck withPlugin(Class<?> type, MechanismSettings settings, List<AppConfigurationEntry> jaas) {
        JwtValidator validator = Utils.newInstance(type.asSubclass(JwtValidator.class));
        validator.configure(settings.forPlugins(), settings.mechanism, jaas);
        return new TokenCheck(validator, null);
    }

    private static TokenCheck withKeys(MechanismSettings settings, List<AppConfigurationEntry> jaas) {
        Map<String, Object> configs = settings.forPlugins();
        URL url = new ConfigurationUtils(configs, settings.mechanism).validateUrl(SASL_OAUTHBEARER_JWKS_ENDPOINT_URL);
        CloseableVerificationKeyResolver keys = url.getProtocol().equals("file")
                ? new JwksFileVerificationKeyResolver()
                : keysFromServer(url, settings, jaas);
        TokenCheck check = new TokenCheck(new DefaultJwtValidator(keys), keys);
        try {
            keys.configure(configs, settings.mechanism, jaas);
            check.validator.configure(configs, settings.mechanism, jaas);
        } catch (RuntimeException e) {
            check.close();
            throw e;
        }
        return check;
    }

    /** As in Kafka, the ssl.* options of the JAAS entry apply to the connection. */
    private static CloseableVerificationKeyResolver keysFromServer(
            URL url, MechanismSettings settings, List<AppConfigurationEntry> jaas) {
        long refreshMs = settings.longOf(SASL_OAUTHBEARER_JWKS_ENDPOINT_REFRESH_MS);
        HttpsJwks server = new HttpsJwks(url.toString());
        if (!jaas.isEmpty() && url.getProtocol().equals("https")) {
            Get client = new Get();
            client.setSslSocketFactory(new JaasOptionsUtils(settings.mechanism, jaas).createSSLSocketFactory());
            server.setSimpleHttpGet(client);
        }
        return new RefreshingHttpsJwksVerificationKeyResolver(new RefreshingHttpsJwks(
                Time.SYSTEM,
                server,
                refreshMs,
                settings.longOf(SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MS),
                settings.longOf(SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MAX_MS)));
    }

    @Override
    public @Nullable String handle(Callback[] callbacks) throws UnsupportedCallbackException {
        for (Callback callback : callbacks) {
            if (callback instanceof OAuthBearerValidatorCallback token) {
                try {
                    token.token(validator.validate(token.tokenValue()));
                } catch (JwtValidatorException e) {
                    token.error("invalid_token", null, null);
                    return fault(e);
                }
            } else if (callback instanceof OAuthBearerExtensionsValidatorCallback extensions) {
                extensions.inputExtensions().map().keySet().forEach(extensions::valid);
            } else {
                throw new UnsupportedCallbackException(callback);
            }
        }
        return null;
    }

    /** The exception's own message can contain the token. */
    private static String fault(JwtValidatorException error) {
        if (error.getCause() instanceof InvalidJwtException invalid) {
            if (invalid.getCause() instanceof UnresolvableKeyException) {
                return "the token is not signed with a key of the JWKS";
            }
            return invalid.getErrorDetails().stream()
                    .map(detail -> FAULTS.get(detail.getErrorCode()))
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse("the token is malformed");
        }
        return "the token is unsigned or malformed, or lacks a claim";
    }

    @Override
    public void close() {
        Utils.closeQuietly(validator, "JWT validator");
        Utils.closeQuietly(keys, "JWKS reader");
    }
}
