package dev.millrace.operations.cluster.topics;

import dev.millrace.connect.deploy.TopicKind;
import dev.millrace.connect.worker.config.InternalTopics;
import dev.millrace.operations.cluster.ClusterClient;
import dev.millrace.operations.cluster.ClusterException;
import dev.millrace.operations.cluster.Setting;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The topics that names and patterns select for a deletion. In a pattern, {@code *} is any text and {@code ?} one character.
 *
 * @param spared the topics that a pattern matches, and that may hold the state of brokers, workers or a registry
 */
public record TopicPatterns(List<String> selected, List<String> spared) {

    public static boolean isPattern(String name) {
        return name.contains("*") || name.contains("?");
    }

    /** @throws ClusterException when a pattern matches no topic */
    public static TopicPatterns resolve(ClusterClient client, List<String> names) {
        Set<String> selected = new LinkedHashSet<>();
        Set<String> spared = new TreeSet<>();
        for (String name : names) {
            for (String topic : isPattern(name) ? matches(client, name) : List.of(name)) {
                (names.contains(topic) || !mayBeOwn(client, topic) ? selected : spared).add(topic);
            }
        }
        return new TopicPatterns(List.copyOf(selected), List.copyOf(spared));
    }

    private static List<String> matches(ClusterClient client, String pattern) {
        Pattern regex = Pattern.compile(
                pattern.replaceAll("[^\\w*?]", "\\\\$0").replace('?', '.').replaceAll("\\*+", ".*"));
        List<String> topics = client.topicNames().stream()
                .filter(regex.asMatchPredicate())
                .sorted()
                .toList();
        if (topics.isEmpty()) {
            throw ClusterException.refused("no topic matches " + pattern + ": millrace topics --internal lists them");
        }
        return topics;
    }

    /** Workers and registries can give their topics any name, but all are compacted. A pipeline's tables have settings of their own. */
    private static boolean mayBeOwn(ClusterClient client, String topic) {
        if (InternalTopics.hasUsualName(topic)) {
            return !topic.matches("[^_].*-(changelog|repartition)");
        }
        List<Setting> settings = Setting.ofTopic(client, topic);
        return Setting.onlyCompacts(settings)
                && TopicKind.of(settings.stream()
                                .filter(Setting::changed)
                                .collect(Collectors.toMap(Setting::name, setting -> String.valueOf(setting.value()))))
                        .isEmpty();
    }
}
