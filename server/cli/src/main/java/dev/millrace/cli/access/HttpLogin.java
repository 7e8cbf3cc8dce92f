package dev.millrace.cli.access;

import static org.apache.kafka.common.config.SaslConfigs.SASL_MECHANISM;
import static org.apache.kafka.common.config.SslConfigs.SSL_KEYSTORE_KEY_CONFIG;
import static org.apache.kafka.common.config.SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG;

import dev.millrace.schemas.client.RegistryConfig;
import dev.millrace.schemas.client.SaslCredentials;
import dev.millrace.server.UserError;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/** The part of a {@link LoginFile} that one HTTP address gets. Immutable. */
public final class HttpLogin {

    private final Map<String, String> settings;
    private final boolean given;
    private final String refusal;

    private HttpLogin(Map<String, String> settings, boolean given, String refusal) {
        this.settings = Map.copyOf(settings);
        this.given = given;
        this.refusal = refusal;
    }

    static HttpLogin of(Map<String, String> settings, Path file) {
        String refusal;
        if (hasPassword(settings) || hasToken(settings)) {
            refusal = "refuses the login: check sasl.jaas.config in " + file;
        } else if (settings.containsKey(SSL_KEYSTORE_LOCATION_CONFIG)
                || settings.containsKey(SSL_KEYSTORE_KEY_CONFIG)) {
            refusal = "takes no login from the certificate: add sasl.mechanism and sasl.jaas.config to " + file;
        } else {
            refusal = "needs a login: add sasl.mechanism and sasl.jaas.config to " + file;
        }
        return new HttpLogin(settings, true, refusal);
    }

    /** Keeps the trust, and nothing that identifies the user. */
    static HttpLogin without(Map<String, String> settings, String refusal) {
        Map<String, String> trust = new HashMap<>(settings);
        trust.keySet().removeIf(name -> !name.startsWith("ssl.") || name.matches("ssl\\.key(store)?\\..*"));
        return new HttpLogin(trust, false, refusal);
    }

    private static boolean hasPassword(Map<String, String> settings) {
        return settings.getOrDefault(SASL_MECHANISM, "").matches("PLAIN|SCRAM-.*");
    }

    private static boolean hasToken(Map<String, String> settings) {
        return settings.getOrDefault(SASL_MECHANISM, "").equals("OAUTHBEARER");
    }

    boolean isGiven() {
        return given;
    }

    /** Returns the cause and the remedy for an answer with status 401, as the rest of a sentence about the address. */
    public String refusal() {
        return refusal;
    }

    /** Returns the source of the Authorization header; empty without a password or a token. */
    public Optional<Supplier<String>> authorization() {
        if (hasPassword(settings)) {
            String header = SaslCredentials.basic(settings);
            return Optional.of(() -> header);
        }
        return hasToken(settings) ? Optional.of(SaslCredentials.bearer(settings)) : Optional.empty();
    }

    /**
     * Returns the trust and the client certificate; empty for those of the JVM.
     *
     * @throws UserError when a store can't be used
     */
    public Optional<SSLContext> tls() {
        if (settings.keySet().stream().noneMatch(name -> name.startsWith("ssl."))) {
            return Optional.empty();
        }
        try (var factory = new DefaultSslEngineFactory()) {
            factory.configure(new ConfigDef().withClientSslSupport().parse(settings));
            return Optional.of(factory.sslContext());
        } catch (KafkaException e) {
            throw new UserError(BrokerAccess.unusableSettings(e)); // Without the cause, which may quote a key.
        }
    }

    /** @param loginInUrl whether the registry's URL has a login, which then counts */
    Map<String, String> registrySettings(boolean loginInUrl) {
        Map<String, String> registry = new HashMap<>();
        settings.forEach((name, value) -> {
            if (name.startsWith("ssl.")) {
                registry.put(RegistryConfig.CLIENT_PREFIX + name, value);
            } else if (name.startsWith("sasl.")) {
                registry.put(name, value);
            }
        });
        if (hasPassword(settings) && !loginInUrl) {
            registry.put(RegistryConfig.BASIC_SOURCE, RegistryConfig.SASL_INHERIT);
        } else if (hasToken(settings) && !loginInUrl) {
            registry.put(RegistryConfig.BEARER_SOURCE, RegistryConfig.SASL_OAUTHBEARER_INHERIT);
        }
        return registry;
    }
}
