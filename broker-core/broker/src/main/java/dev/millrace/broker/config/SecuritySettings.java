package dev.millrace.broker.config;

import dev.millrace.rows.NearestName;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;

/** Decides which of Kafka's security settings a node's listeners read, and refuses misspelt ones beside a secured listener. */
public final class SecuritySettings {

    static final String LISTENER_PREFIX = "listener.name.";
    private static final String CLIENT_AUTH = "ssl.client.auth";
    private static final String PRINCIPAL_BUILDER = "principal.builder.class";
    private static final String DEFAULT_PRINCIPAL_BUILDER =
            "org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder";

    private final BrokerProperties settings;
    private final Map<String, SecurityProtocol> listeners;

    /**
     * Checks the settings.
     *
     * @param listeners the listeners that the node opens or connects to, by name
     * @param known the names of all listeners, including those of other nodes
     * @throws ConfigException naming a setting that would not be enforced
     */
    public SecuritySettings(BrokerProperties settings, Map<String, SecurityProtocol> listeners, Set<String> known) {
        this.settings = settings;
        this.listeners = listeners;
        if (listeners.values().stream().anyMatch(protocol -> protocol != SecurityProtocol.PLAINTEXT)) {
            settings.configured().forEach((name, value) -> requireUnderstood(name, value, known));
        }
    }

    public static boolean usesTls(SecurityProtocol protocol) {
        return protocol == SecurityProtocol.SSL || protocol == SecurityProtocol.SASL_SSL;
    }

    public static boolean usesSasl(SecurityProtocol protocol) {
        return protocol == SecurityProtocol.SASL_PLAINTEXT || protocol == SecurityProtocol.SASL_SSL;
    }

    /** Returns the beginning of the settings that apply to one listener only. */
    public static String prefixOf(String listener) {
        return LISTENER_PREFIX + listener.toLowerCase(Locale.ROOT) + ".";
    }

    /** Kafka skips a listener's setting with a misspelt name, and the listener runs with the weaker default. */
    private void requireUnderstood(String name, String value, Set<String> known) {
        if (!name.startsWith(LISTENER_PREFIX)) {
            requireKnown("", name);
            return;
        }
        if (!isAboutSecurity(name)) {
            return;
        }
        String prefix = known.stream()
                .map(SecuritySettings::prefixOf)
                .filter(name::startsWith)
                .findFirst()
                .orElseThrow(() -> new ConfigException(name + " names no listener: expected " + LISTENER_PREFIX
                        + "NAME in lower case, with a NAME of listener.security.protocol.map"));
        String general = name.substring(prefix.length());
        ConfigKey key = KnownConfigs.broker().get(general);
        if (key != null) {
            try {
                key.parse(value);
            } catch (ConfigException e) {
                throw new ConfigException(prefix + e.getMessage());
            }
        } else if (KnownConfigs.broker().containsKey("ssl." + general)) {
            throw new ConfigException("Unknown setting " + name + ". Did you mean " + prefix + "ssl." + general + "?");
        }
        requireKnown(prefix, general);
    }

    /** Other plugins can't excuse an unknown setting of TLS. */
    private void requireKnown(String prefix, String name) {
        if (name.startsWith("ssl.") && !KnownConfigs.broker().containsKey(name) && !hasEngineFactory()) {
            throw new ConfigException("Unknown setting " + prefix + name
                    + NearestName.of(name, KnownConfigs.broker().keySet())
                            .map(near -> ". Did you mean " + prefix + near + "?")
                            .orElse(": remove it, or correct its name"));
        }
    }

    private boolean hasEngineFactory() {
        return settings.configured().keySet().stream().anyMatch(name -> name.endsWith("ssl.engine.factory.class"));
    }

    /** Returns whether the name, with any prefix, is a setting of TLS or of logins. */
    public static boolean isAboutSecurity(String name) {
        String general = name.replaceFirst("^listener\\.name\\.[^.]+\\.", "");
        return general.contains("ssl.")
                || general.contains("sasl.")
                || general.endsWith(PRINCIPAL_BUILDER)
                || general.endsWith("connections.max.reauth.ms")
                || KnownConfigs.broker().containsKey("ssl." + general);
    }

    private @Nullable String valueOf(String prefix, String name) {
        Map<String, String> configured = settings.configured();
        return configured.containsKey(prefix + name) ? configured.get(prefix + name) : configured.get(name);
    }

    /** Returns whether connections of the listener need more than the bare protocol: TLS, a login or a principal builder. */
    public boolean isSecured(String listener) {
        String builder = valueOf(prefixOf(listener), PRINCIPAL_BUILDER);
        return listeners.get(listener) != SecurityProtocol.PLAINTEXT
                || (builder != null && !builder.equals(DEFAULT_PRINCIPAL_BUILDER));
    }

    /** Returns whether the listener admits only clients with a password, a token or a certificate. */
    public boolean requiresLogin(String listener) {
        SecurityProtocol protocol = listeners.getOrDefault(listener, SecurityProtocol.PLAINTEXT);
        return usesSasl(protocol) || (usesTls(protocol) && "required".equals(valueOf(prefixOf(listener), CLIENT_AUTH)));
    }

    /** Returns whether the listener takes a certificate of any public authority for a login. */
    public boolean trustsPublicAuthorities(String listener) {
        String prefix = prefixOf(listener);
        String clientAuth = valueOf(prefix, CLIENT_AUTH);
        return listeners.get(listener) == SecurityProtocol.SSL
                && clientAuth != null
                && !clientAuth.equals("none")
                && valueOf(prefix, "ssl.truststore.location") == null
                && valueOf(prefix, "ssl.truststore.certificates") == null
                && !hasEngineFactory();
    }

    /** Returns an error if ssl.client.auth requires certificates, but is meant for a listener that asks for none. */
    public Optional<String> ignoredClientAuth() {
        if (!"required".equals(valueOf("", CLIENT_AUTH)) || listeners.containsValue(SecurityProtocol.SSL)) {
            return Optional.empty();
        }
        return listeners.entrySet().stream()
                .filter(listener -> listener.getValue() == SecurityProtocol.SASL_SSL)
                .map(listener -> prefixOf(listener.getKey()) + CLIENT_AUTH)
                .filter(own -> !settings.configured().containsKey(own))
                .sorted()
                .findFirst()
                .map(own -> CLIENT_AUTH + " is required, but SASL_SSL asks for no certificate by that name: set " + own
                        + "=required, or remove the setting");
    }

    /** Returns whether a listener reads the setting. */
    public boolean isUsed(String name) {
        return listeners.entrySet().stream().anyMatch(listener -> {
            String prefix = prefixOf(listener.getKey());
            boolean own = name.startsWith(prefix);
            return (own || !name.startsWith(LISTENER_PREFIX))
                    && isSecured(listener.getKey())
                    && isUsedWith(listener.getValue(), own ? name.substring(prefix.length()) : name)
                    // Beside SASL, only the listener's own setting asks for certificates.
                    && !(name.equals(CLIENT_AUTH) && usesSasl(listener.getValue()));
        });
    }

    private static boolean isUsedWith(SecurityProtocol protocol, String name) {
        return name.equals(PRINCIPAL_BUILDER)
                || name.equals("security.providers")
                || name.startsWith("config.providers")
                || (usesTls(protocol) && name.startsWith("ssl."))
                || (usesSasl(protocol) && isAboutSasl(name));
    }

    /** A JAAS entry counts only with the prefix of its mechanism. */
    private static boolean isAboutSasl(String name) {
        return (name.contains("sasl.") && !name.equals("sasl.jaas.config") && !name.contains("sasl.kerberos."))
                || name.endsWith("connections.max.reauth.ms")
                || name.equals("connection.failed.authentication.delay.ms");
    }
}
