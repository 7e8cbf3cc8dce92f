package dev.millrace.connect.worker.factory;

import dev.millrace.connect.worker.storage.ClusterAdmin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the topics that were deleted after a source wrote to them. Clients create such a topic again at once, so only its id tells.
 * Never blocks. Task's thread only, except for {@link #warnings}.
 */
final class SourceTopicWatch {

    private static final Logger LOG = LoggerFactory.getLogger(SourceTopicWatch.class);

    static final long INTERVAL_MS = 5_000;
    private static final long INTERVAL_MS_PER_TOPIC = 15;
    private static final int NAMED_MAX = 5;

    private final ClusterAdmin cluster;
    private final Supplier<Map<String, Uuid>> written;
    private final BiConsumer<String, Uuid> onFirstId;

    private Map<String, KafkaFuture<TopicDescription>> asked = Map.of();
    private long nextMs;
    private volatile List<String> deleted = List.of();

    /**
     * @param written returns the source's topics with their stored ids; {@link Uuid#ZERO_UUID} for a topic without one
     * @param onFirstId stores the id of a topic
     */
    SourceTopicWatch(Admin admin, Supplier<Map<String, Uuid>> written, BiConsumer<String, Uuid> onFirstId) {
        this.cluster = new ClusterAdmin(admin);
        this.written = written;
        this.onFirstId = onFirstId;
    }

    void check(long nowMs) {
        if (asked.isEmpty() && nowMs >= nextMs) {
            Set<String> topics = written.get().keySet();
            nextMs = nowMs + Math.max(INTERVAL_MS, topics.size() * INTERVAL_MS_PER_TOPIC);
            asked = cluster.client().describeTopics(topics).topicNameValues();
        }
        if (!asked.isEmpty() && asked.values().stream().allMatch(KafkaFuture::isDone)) {
            List<String> found = new ArrayList<>();
            new TreeMap<>(written.get()).forEach((topic, id) -> {
                if (isDeleted(topic, id)) {
                    found.add(topic);
                }
            });
            deleted = found;
            asked = Map.of();
        }
    }

    private boolean isDeleted(String topic, Uuid stored) {
        KafkaFuture<TopicDescription> answer = asked.get(topic);
        if (answer == null) {
            return false;
        }
        try {
            Optional<Uuid> id = cluster.find(answer, "describe topic " + topic, UnknownTopicOrPartitionException.class)
                    .map(TopicDescription::topicId);
            if (!stored.equals(Uuid.ZERO_UUID)) {
                return !id.equals(Optional.of(stored));
            }
            // Brokers before Kafka 2.8 have no ids.
            id.filter(first -> !first.equals(Uuid.ZERO_UUID)).ifPresent(first -> onFirstId.accept(topic, first));
            return false;
        } catch (ConnectException e) {
            LOG.debug("The id of a topic is unknown: topic={} error={}", topic, e.getMessage());
            return deleted.contains(topic);
        }
    }

    List<String> warnings() {
        return deleted.stream()
                .limit(NAMED_MAX)
                .map(topic ->
                        "Topic " + topic + " was deleted, with the rows that this source had read: apply its pipeline,"
                                + " or reload the source, to load them again")
                .toList();
    }
}
