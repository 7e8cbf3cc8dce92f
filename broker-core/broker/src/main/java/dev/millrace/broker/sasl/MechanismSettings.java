package dev.millrace.broker.sasl;

import dev.millrace.broker.config.SecuritySettings;
import dev.millrace.rows.Causes;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.JaasUtils;
import org.jspecify.annotations.Nullable;

/** Resolves the settings of one mechanism on one listener. Not a record, whose text would show secrets. Any thread. */
final class MechanismSettings {

    static final String PLAIN = "PLAIN";
    static final String OAUTHBEARER = "OAUTHBEARER";
    private static final List<String> SUPPORTED = List.of(PLAIN, "SCRAM-SHA-256", "SCRAM-SHA-512", OAUTHBEARER);

    final String listener;
    final String mechanism;
    private final Map<String, Object> configs;
    private final String prefix;

    /**
     * @param setting the setting that names the mechanism
     * @param configs of the listener, where the mechanism's own settings have its prefix
     * @throws ConfigException if the mechanism is not supported
     */
    MechanismSettings(String listener, String setting, String mechanism, Map<String, Object> configs) {
        if (!SUPPORTED.contains(mechanism)) {
            throw new ConfigException(setting + " is " + mechanism
                    + (mechanism.equals(SaslConfigs.DEFAULT_SASL_MECHANISM) ? " (Kerberos, the default)" : "")
                    + " for the listener " + listener + ", which is not supported: choose from "
                    + String.join(", ", SUPPORTED));
        }
        this.listener = listener;
        this.mechanism = mechanism;
        this.configs = configs;
        this.prefix = ListenerName.saslMechanismPrefix(mechanism);
    }

    /** Returns the settings as Kafka passes them to plugins. */
    Map<String, Object> forPlugins() {
        return new HashMap<>(configs);
    }

    /** Returns the mechanism's value, or else the listener's or the node's. */
    @Nullable
    Object get(String name) {
        Object own = own(name);
        return own != null ? own : configs.get(name);
    }

    long longOf(String name) {
        return ((Number) Objects.requireNonNull(get(name), name)).longValue();
    }

    /** Returns a value that counts only with the mechanism's prefix. */
    @Nullable
    Object own(String name) {
        return configs.get(prefix + name);
    }

    /** Returns the name that a setting of this mechanism has in the file. */
    String fullName(String name) {
        return SecuritySettings.prefixOf(listener) + prefix + name;
    }

    /**
     * Returns the mechanism's sasl.jaas.config, or else the section of the JAAS file; null if there is neither.
     *
     * @throws ConfigException if it can't be read
     */
    @Nullable
    JaasContext jaas() {
        boolean inline = own(SaslConfigs.SASL_JAAS_CONFIG) != null;
        String file = System.getProperty(JaasUtils.JAVA_LOGIN_CONFIG_PARAM);
        try {
            return JaasContext.loadServerContext(new ListenerName(listener), mechanism, configs);
        } catch (IllegalArgumentException | SecurityException | KafkaException e) {
            // The parsers quote the words near an error, which may be a password.
            if (inline) {
                throw new ConfigException(fullName(SaslConfigs.SASL_JAAS_CONFIG)
                        + " can't be read: expected one allowed login module, as in CLASS required name=\"value\";");
            }
            if (e instanceof SecurityException) {
                throw new ConfigException("The JAAS file " + file + " can't be read: check its path and its syntax");
            }
            if (String.valueOf(e.getMessage()).startsWith("Could not find")) {
                return null;
            }
            throw new ConfigException("The JAAS file " + file + ": " + e.getMessage());
        }
    }

    /** Returns the login modules of {@link #jaas}; empty if there is none. */
    List<AppConfigurationEntry> jaasEntries() {
        JaasContext jaas = jaas();
        return jaas == null ? List.of() : jaas.configurationEntries();
    }

    /** Returns the error for a JAAS entry that is missing or lacks something. */
    ConfigException needsJaas(String purpose, String example) {
        return new ConfigException(purpose + ": set " + fullName(SaslConfigs.SASL_JAAS_CONFIG) + "=" + example
                + " or write that in the section " + listener.toLowerCase(Locale.ROOT)
                + ".KafkaServer of a JAAS file");
    }

    /** Returns the first line of the message of an error's deepest cause. */
    static String rootMessage(Throwable error) {
        Throwable root = Causes.of(error).toList().getLast();
        String message = root.getMessage();
        return message == null ? root.toString() : message.lines().findFirst().orElse("");
    }
}
