package dev.millrace.connect.worker.config;

import dev.millrace.connect.plugin.UsualSettings;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.definition.DeadLetterSettings;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.internals.Topic;

/** Decides which topics are a connector's own. It trusts the connector's config and the worker's state, and no record. */
public final class OwnTopics {

    private OwnTopics() {}

    /** Selects the topics that a sink with this resolved config reads. */
    public static Predicate<String> ofSink(Map<String, String> config) {
        String regex = setting(config, ConnectorDefinition.TOPICS_REGEX);
        return regex.isEmpty()
                ? ConnectorDefinition.list(config.get(ConnectorDefinition.TOPICS))::contains
                : Pattern.compile(regex).asMatchPredicate().and(topic -> !Topic.isInternal(topic));
    }

    /**
     * Selects the topics for the records of a source with this resolved config.
     *
     * @param used the topics that its tasks have written
     */
    public static Predicate<String> ofSource(Map<String, String> config, Set<String> used) {
        String prefix = setting(config, UsualSettings.TOPIC_PREFIX);
        Set<String> named = namedBySource(config);
        Set<String> ofState = Set.copyOf(List.of(
                setting(config, ConnectorDefinition.DLQ_TOPIC),
                setting(config, "offsets.storage.topic"),
                setting(config, "schema.history.internal.kafka.topic")));
        return topic -> !ofState.contains(topic)
                && (used.contains(topic)
                        || named.contains(topic)
                        || (!prefix.isEmpty() && topic.startsWith(prefix) && !InternalTopics.hasUsualName(topic)));
    }

    /** Returns the topics that a source's config spells out. */
    public static Set<String> namedBySource(Map<String, String> config) {
        return UsualSettings.topics(config, ConnectorDefinition.TOPICS, DeadLetterSettings.REPLAY_TOPICS)
                .collect(Collectors.toSet());
    }

    private static String setting(Map<String, String> config, String name) {
        return Objects.requireNonNullElse(config.get(name), "").trim();
    }
}
