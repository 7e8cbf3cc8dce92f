package dev.millrace.connect.worker.deadletter;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.config.InternalTopics;
import dev.millrace.connect.worker.config.OwnTopics;
import dev.millrace.connect.worker.definition.DeadLetterSettings;
import dev.millrace.connect.worker.storage.ClusterAdmin;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;

/** Decides which topics the letters of a connector may name, and looks them up. Any writer of the queue chooses the names. */
final class TargetTopics {

    private final ClusterAdmin cluster;
    private final InternalTopics internal;
    private final Predicate<String> own;
    private final String remedy;
    private final Map<String, Map<String, String>> configs = new HashMap<>();

    TargetTopics(ConnectWorker worker, ConnectorQueue queue) {
        Clients.Owner owner = queue.owner();
        boolean sink = owner.type() == ConnectorType.SINK;
        this.cluster = queue.cluster();
        this.internal = worker.settings().internalTopics();
        this.own = sink
                ? OwnTopics.ofSink(owner.config())
                : OwnTopics.ofSource(
                        owner.config(),
                        worker.worker().storage().statuses().topics(owner.task().connector()));
        this.remedy = sink
                ? ", which the connector does not read"
                : ", which the connector has not written: if it is the connector's own, add it to "
                        + DeadLetterSettings.REPLAY_TOPICS;
    }

    /** @throws DataException unless the topic is the connector's own */
    String require(@Nullable String topic) {
        if (topic == null || !Topic.isValid(topic)) {
            throw new DataException("the letter names no valid topic");
        }
        if (internal.contains(topic)) {
            throw new DataException("the letter names the internal topic " + topic + ", which no replay writes");
        }
        if (!own.test(topic)) {
            throw new DataException("the letter names the topic " + topic + remedy);
        }
        return topic;
    }

    /** Returns whether the topic keeps only the last value of a key, which makes the key an identity. */
    boolean isCompacted(String topic) {
        return setting(topic, TopicConfig.CLEANUP_POLICY_CONFIG)
                .filter(policy -> policy.contains(TopicConfig.CLEANUP_POLICY_COMPACT))
                .isPresent();
    }

    /** Returns how long a tombstone stays at least. */
    long tombstoneLifeMs(String topic) {
        return setting(topic, TopicConfig.DELETE_RETENTION_MS_CONFIG)
                .filter(ms -> isCompacted(topic))
                .map(Long::parseLong)
                .orElse(Long.MAX_VALUE);
    }

    private Optional<String> setting(String topic, String name) {
        Map<String, String> config = configs.computeIfAbsent(
                topic,
                any -> cluster.settings(
                        topic, TopicAuthorizationException.class, UnknownTopicOrPartitionException.class));
        return Optional.ofNullable(config.get(name));
    }
}
