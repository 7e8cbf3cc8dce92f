package dev.millrace.broker.config;

import dev.millrace.rows.NearestName;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * Owns the settings of one broker: checks the configured values, supplies defaults, and converts to Java types. Tracks
 * which settings were read; single-threaded until all are read.
 */
public final class BrokerProperties {

    private static final List<String> OPEN_PREFIXES =
            List.of("listener.name.", "config.providers.", "metrics.context.");

    /** Settings that name plugin classes. Plugins can define settings of any name. */
    private static final List<String> PLUGINS = List.of(
            "metric.reporters",
            "create.topic.policy.class.name",
            "alter.config.policy.class.name",
            "principal.builder.class",
            "ssl.engine.factory.class",
            "security.providers",
            "authorizer.class.name");

    /** Has no settings of its own, so a misspelt name beside it stays an error. */
    public static final String STANDARD_AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    private final Map<String, String> configured = new TreeMap<>();
    private final Map<String, String> defaults;
    private final Set<String> read = new HashSet<>();
    private final Set<String> unknown = new TreeSet<>();
    private final Map<String, String> ignored = new TreeMap<>();

    /**
     * Checks the configured settings.
     *
     * @param configured as in server.properties
     * @param defaults those that differ from Kafka's
     * @throws ConfigException for an invalid value, with the expected ones; or for an unknown key, with the nearest
     *     match, unless it may belong to a plugin or is one of the {@link IgnoredSettings}
     */
    public BrokerProperties(Map<String, String> configured, Map<String, String> defaults) {
        this.defaults = defaults;
        configured.forEach((name, value) -> {
            if (OPEN_PREFIXES.stream().noneMatch(name::startsWith)) {
                ConfigKey key = KnownConfigs.broker().get(name);
                if (key != null) {
                    key.parse(value);
                } else if (!plugins(configured).isEmpty()) {
                    unknown.add(name);
                } else {
                    String reason = IgnoredSettings.reason(name);
                    if (reason == null) {
                        throw unknown(name);
                    }
                    ignored.put(name, reason);
                    return;
                }
            }
            this.configured.put(name, value.strip());
        });
    }

    private static List<String> plugins(Map<String, String> configured) {
        return PLUGINS.stream()
                .filter(name -> configured.containsKey(name)
                        && !configured.get(name).strip().equals(STANDARD_AUTHORIZER))
                .toList();
    }

    /** Returns a notice for each unknown setting that may belong to a plugin. Empty without plugins. */
    public List<String> pluginNotices() {
        return unknown.stream()
                .map(name -> "Setting " + name + " is passed to "
                        + String.join(" and ", plugins(configured))
                        + NearestName.of(name, KnownConfigs.broker().keySet())
                                .map(near -> ". Did you mean " + near + "?")
                                .orElse(""))
                .toList();
    }

    /** Returns a notice for each configured name that is no broker setting, and that Kafka ignores too. */
    public List<String> ignoredNotices() {
        return ignored.entrySet().stream()
                .map(setting -> "Setting " + setting.getKey() + " has no effect: " + setting.getValue())
                .toList();
    }

    private static ConfigException unknown(String name) {
        return new ConfigException("Unknown setting " + name
                + NearestName.of(name, KnownConfigs.broker().keySet())
                        .map(near -> ". Did you mean " + near + "?")
                        .orElse(": remove it, or correct its name"));
    }

    /** Returns the explicitly configured settings by name. */
    public Map<String, String> configured() {
        return Collections.unmodifiableMap(configured);
    }

    /** Returns the explicitly configured settings plus the defaults that differ from Kafka's. */
    public Map<String, String> effective() {
        Map<String, String> effective = new TreeMap<>(defaults);
        effective.putAll(configured);
        return Collections.unmodifiableMap(effective);
    }

    public boolean isSet(String name) {
        read.add(name);
        return configured.containsKey(name);
    }

    /** Returns the configured settings that were never read. */
    public Set<String> unused() {
        Set<String> unused = new TreeSet<>(configured.keySet());
        unused.removeAll(read);
        unused.removeAll(unknown);
        return unused;
    }

    public int intOf(String name) {
        return (Integer) required(name);
    }

    public short shortOf(String name) {
        return (Short) required(name);
    }

    public long longOf(String name) {
        return (Long) required(name);
    }

    public boolean booleanOf(String name) {
        return (Boolean) required(name);
    }

    public String textOf(String name) {
        return (String) required(name);
    }

    /** Returns an empty list when the setting is not set and has no default. */
    public List<String> listOf(String name) {
        List<?> items = (List<?>) optional(name);
        return items == null ? List.of() : items.stream().map(Object::toString).toList();
    }

    /** Returns the value in its Java type; null when the setting is not set and has no default. */
    public @Nullable Object optional(String name) {
        read.add(name);
        ConfigKey key = Objects.requireNonNull(KnownConfigs.broker().get(name), name);
        String value = configured.get(name);
        if (value == null) {
            value = defaults.getOrDefault(name, key.defaultValue());
        }
        return value == null ? null : key.parse(value);
    }

    private Object required(String name) {
        return Objects.requireNonNull(optional(name), name);
    }
}
