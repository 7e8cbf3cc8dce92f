package dev.millrace.connect.worker.definition;

import dev.millrace.connect.plan.RestartPolicy;
import dev.millrace.connect.plugin.NearestName;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.config.ConfigDef;

/**
 * Finds settings of a connector that neither the runtime nor its plugins define. Kafka Connect ignores them, so they are
 * warnings over REST, and errors in a pipeline file. A plugin may take undefined settings, such as those for a driver, so a
 * setting that begins like one of the plugin's own is accepted unless it is almost equal to a defined one.
 */
public final class UnknownSettings {

    /** Prefixes of settings for converters and clients, which may take more than they define. */
    private static final List<String> PASSED_ON = List.of(
            "key.converter.",
            "value.converter.",
            "header.converter.",
            ConnectorDefinition.PRODUCER_OVERRIDE,
            ConnectorDefinition.CONSUMER_OVERRIDE,
            ConnectorDefinition.ADMIN_OVERRIDE);

    /** A longer list of settings would hide the message. */
    private static final int LISTED_MAX = 40;

    private UnknownSettings() {}

    /**
     * Returns a message for each unknown setting, by name.
     *
     * @param defined the settings that the runtime and the plugin define, or that the plugin has validated
     * @param own those among them that the plugin defines
     */
    public static SortedMap<String, String> in(Map<String, String> config, Set<String> defined, Set<String> own) {
        Set<String> known = new HashSet<>(defined);
        known.addAll(RestartPolicy.define(new ConfigDef()).names());
        SortedMap<String, String> unknown = new TreeMap<>();
        for (String setting : new TreeSet<>(config.keySet())) {
            if (known.contains(setting) || isForTopics(setting, known)) {
                continue;
            }
            Optional<String> near = nearest(setting, known);
            if (near.isPresent()) {
                unknown.put(setting, "unknown setting " + setting + ": did you mean " + near.get() + "?");
            } else if (!isPassedOn(setting) && !beginsLikeOneOf(own, setting)) {
                String all = own.size() > LISTED_MAX ? "" : "; the plugin has " + String.join(", ", new TreeSet<>(own));
                unknown.put(setting, "unknown setting " + setting + ": remove it, or correct its name" + all);
            }
        }
        return unknown;
    }

    /** Returns whether a setting is for a converter or client. An unknown one is a warning, never an error. */
    public static boolean isPassedOn(String setting) {
        return PASSED_ON.stream().anyMatch(setting::startsWith);
    }

    /**
     * Returns whether a setting is for a group of topics. These take all topic settings of the broker, which refuses
     * others.
     */
    private static boolean isForTopics(String setting, Set<String> known) {
        return known.stream()
                .filter(name -> name.startsWith("topic.creation.") && name.endsWith(".include"))
                .anyMatch(name -> setting.startsWith(name.substring(0, name.length() - "include".length())));
    }

    /** Returns the nearest known name. Common prefixes are left out, because longer names may differ in more letters. */
    private static Optional<String> nearest(String setting, Set<String> known) {
        String prefix =
                PASSED_ON.stream().filter(setting::startsWith).findFirst().orElse("");
        List<String> candidates = known.stream()
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()))
                .toList();
        return NearestName.of(setting.substring(prefix.length()), candidates).map(prefix::concat);
    }

    private static boolean beginsLikeOneOf(Set<String> own, String setting) {
        int dot = setting.indexOf('.');
        return dot > 0 && own.stream().anyMatch(name -> name.startsWith(setting.substring(0, dot + 1)));
    }
}
