package dev.millrace.server.config;

import static org.apache.kafka.common.config.SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG;
import static org.apache.kafka.common.config.SslConfigs.SSL_KEYSTORE_KEY_CONFIG;
import static org.apache.kafka.common.config.SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG;
import static org.apache.kafka.common.config.SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG;
import static org.apache.kafka.common.config.SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG;
import static org.apache.kafka.common.config.internals.BrokerSecurityConfigs.PRINCIPAL_BUILDER_CLASS_CONFIG;
import static org.apache.kafka.common.config.internals.BrokerSecurityConfigs.SSL_CLIENT_AUTH_CONFIG;
import static org.apache.kafka.common.config.internals.BrokerSecurityConfigs.SSL_PRINCIPAL_MAPPING_RULES_CONFIG;

import dev.millrace.server.UserError;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SslClientAuth;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.utils.Utils;

/**
 * The TLS settings of the HTTPS listeners. As in Kafka Connect, those with the prefix {@value #PREFIX} count alone if there are
 * any, and otherwise the general {@code ssl.*}: the broker's, or in a process without one the worker's. Immutable.
 */
public final class HttpsSettings {

    public static final String PREFIX = "listeners.https.";

    private static final String OF_WORKER = ServerConfig.CONNECT_PREFIX;

    private final String prefix;
    private final Map<String, Object> configs;

    /**
     * Chooses and checks the settings.
     *
     * @param worker returns the worker's settings with their references resolved
     * @throws UserError when a setting is wrong, missing or would not be enforced
     */
    public HttpsSettings(ServerConfig settings, Supplier<Map<String, Object>> worker) {
        Map<String, Object> chosen = new HashMap<>(settings.withPrefix(PREFIX));
        boolean workerHasOwn = !settings.withPrefix(OF_WORKER + PREFIX).isEmpty();
        if (!chosen.isEmpty() && workerHasOwn) {
            throw new UserError(PREFIX + "* and " + OF_WORKER + PREFIX + "* are both set: keep one of them");
        } else if (!chosen.isEmpty()) {
            prefix = PREFIX;
        } else if (workerHasOwn) {
            prefix = OF_WORKER + PREFIX;
            chosen.putAll(Utils.entriesWithPrefix(worker.get(), PREFIX));
        } else if (settings.hasNode()) {
            prefix = "";
            chosen.putAll(Utils.entriesWithPrefix(settings.broker(), "ssl.", false));
        } else {
            prefix = OF_WORKER;
            chosen.putAll(Utils.entriesWithPrefix(worker.get(), "ssl.", false));
        }
        requireKnown(chosen);
        // A certificate names the same user as on the broker's listeners.
        for (String name : List.of(SSL_PRINCIPAL_MAPPING_RULES_CONFIG, PRINCIPAL_BUILDER_CLASS_CONFIG)) {
            if (!settings.raw(name).isEmpty()) {
                chosen.putIfAbsent(name, settings.raw(name));
            }
        }
        configs = parse(chosen);
        requireStores();
        String ofWorker = settings.raw(OF_WORKER + SSL_CLIENT_AUTH_CONFIG).strip();
        if (!ofWorker.isEmpty() && !ofWorker.equalsIgnoreCase("none") && !chosen.containsKey(SSL_CLIENT_AUTH_CONFIG)) {
            throw new UserError(OF_WORKER + SSL_CLIENT_AUTH_CONFIG + " has no effect, since HTTPS uses " + prefix
                    + "ssl.*: set " + prefix + SSL_CLIENT_AUTH_CONFIG + " in its place");
        }
    }

    /** Returns whether an HTTPS listener would read this setting of the broker. */
    public static boolean reads(ServerConfig settings, String name) {
        return name.equals(SSL_PRINCIPAL_MAPPING_RULES_CONFIG)
                || (name.startsWith("ssl.")
                        && settings.withPrefix(PREFIX).isEmpty()
                        && settings.withPrefix(OF_WORKER + PREFIX).isEmpty());
    }

    /** A misspelt name would leave the weaker default. A plugin that makes the engines may have further settings. */
    private void requireKnown(Map<String, Object> chosen) {
        if (!prefix.endsWith(PREFIX) || chosen.containsKey(SSL_ENGINE_FACTORY_CLASS_CONFIG)) {
            return;
        }
        for (String name : chosen.keySet()) {
            if (!name.startsWith("ssl.")
                    || !BrokerSecurityConfigs.CONFIG_DEF.names().contains(name)) {
                throw new UserError("Unknown setting " + prefix + name + ": expected one of Kafka's ssl.* settings");
            }
        }
    }

    private Map<String, Object> parse(Map<String, Object> chosen) {
        try {
            Map<String, Object> parsed = new HashMap<>(chosen);
            parsed.putAll(new AbstractConfig(BrokerSecurityConfigs.CONFIG_DEF, chosen, false).values());
            return parsed;
        } catch (ConfigException e) {
            throw new UserError("HTTPS (" + prefix + "ssl.*): " + e.getMessage(), e);
        }
    }

    private void requireStores() {
        if (lacks(SSL_KEYSTORE_LOCATION_CONFIG, SSL_KEYSTORE_KEY_CONFIG)) {
            throw new UserError("An https listener needs a certificate: set "
                    + (prefix.endsWith(PREFIX) ? prefix : PREFIX) + SSL_KEYSTORE_LOCATION_CONFIG);
        }
        if (clientAuth() != SslClientAuth.NONE
                && lacks(SSL_TRUSTSTORE_LOCATION_CONFIG, SSL_TRUSTSTORE_CERTIFICATES_CONFIG)) {
            throw new UserError(prefix + SSL_CLIENT_AUTH_CONFIG + " would accept the certificates of all public"
                    + " authorities on HTTPS: set " + prefix + SSL_TRUSTSTORE_LOCATION_CONFIG);
        }
    }

    private boolean lacks(String file, String text) {
        return Stream.of(file, text, SSL_ENGINE_FACTORY_CLASS_CONFIG).allMatch(name -> configs.get(name) == null);
    }

    /** Returns the prefix of the settings that count, for messages. */
    public String prefix() {
        return prefix;
    }

    /** Returns the settings without their prefix, with Kafka's types and defaults. */
    public Map<String, Object> configs() {
        return new HashMap<>(configs);
    }

    public SslClientAuth clientAuth() {
        return SslClientAuth.forConfig((String) configs.get(SSL_CLIENT_AUTH_CONFIG));
    }
}
