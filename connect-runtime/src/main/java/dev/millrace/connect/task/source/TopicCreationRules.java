package dev.millrace.connect.task.source;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.NewTopic;
import org.jspecify.annotations.Nullable;

/** The {@code topic.creation.*} settings of a source connector (KIP-158). Immutable. */
public final class TopicCreationRules {

    public static final String PREFIX = "topic.creation.";
    private static final Set<String> OWN = Set.of("include", "exclude", "partitions", "replication.factor");

    private final List<Group> groups;

    private TopicCreationRules(List<Group> groups) {
        this.groups = List.copyOf(groups);
    }

    private record Group(
            List<Pattern> include,
            List<Pattern> exclude,
            int partitions,
            short replicationFactor,
            Map<String, String> settings) {

        boolean takes(String topic) {
            return include.stream().anyMatch(regex -> regex.matcher(topic).matches())
                    && exclude.stream().noneMatch(regex -> regex.matcher(topic).matches());
        }
    }

    /** Returns whether a connector has such settings. Without them the broker creates topics. */
    public static boolean isUsedBy(Map<String, String> config) {
        return config.containsKey(PREFIX + "default.partitions")
                && config.containsKey(PREFIX + "default.replication.factor");
    }

    /** Reads a validated config. */
    public static TopicCreationRules of(Map<String, String> config) {
        Group standard = group(config, "default", null);
        List<Group> groups = new ArrayList<>();
        for (String name : list(config.getOrDefault(PREFIX + "groups", ""))) {
            if (!name.equals("default")) {
                groups.add(group(config, name, standard));
            }
        }
        groups.add(standard);
        return new TopicCreationRules(groups);
    }

    private static Group group(Map<String, String> config, String name, @Nullable Group standard) {
        String prefix = PREFIX + name + ".";
        Map<String, String> settings = new HashMap<>();
        config.forEach((key, value) -> {
            if (key.startsWith(prefix) && !OWN.contains(key.substring(prefix.length()))) {
                settings.put(key.substring(prefix.length()), value);
            }
        });
        String partitions = config.get(prefix + "partitions");
        String copies = config.get(prefix + "replication.factor");
        return new Group(
                standard == null
                        ? List.of(Pattern.compile(".*"))
                        : patterns(config.getOrDefault(prefix + "include", "")),
                standard == null ? List.of() : patterns(config.getOrDefault(prefix + "exclude", "")),
                partitions != null
                        ? Integer.parseInt(partitions.trim())
                        : standard == null ? -1 : standard.partitions(),
                copies != null ? Short.parseShort(copies.trim()) : standard == null ? -1 : standard.replicationFactor(),
                settings);
    }

    private static List<Pattern> patterns(String regexes) {
        return list(regexes).stream().map(Pattern::compile).toList();
    }

    private static List<String> list(String text) {
        return Arrays.stream(text.split(","))
                .map(String::trim)
                .filter(part -> !part.isEmpty())
                .toList();
    }

    /**
     * Returns the topic with the settings of the first matching group. -1 partitions or replicas mean the broker's default.
     */
    public NewTopic topic(String name) {
        Group group = groups.stream()
                .filter(candidate -> candidate.takes(name))
                .findFirst()
                .orElseThrow();
        return new NewTopic(
                        name,
                        group.partitions() < 0 ? Optional.empty() : Optional.of(group.partitions()),
                        group.replicationFactor() < 0 ? Optional.empty() : Optional.of(group.replicationFactor()))
                .configs(group.settings());
    }
}
