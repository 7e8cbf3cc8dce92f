package dev.millrace.broker.metadata.command;

import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.jspecify.annotations.Nullable;

/**
 * Creates topics (CreateTopics, key 19). Each topic succeeds or fails on its own.
 *
 * @param validateOnly validates the request without changing anything
 */
public record CreateTopics(List<NewTopic> topics, boolean validateOnly, ResponseCallback<List<Outcome>> callback)
        implements MetadataCommand {

    /**
     * A topic to create.
     *
     * @param partitions the number of partitions; -1 for num.partitions, or with {@code assignments}
     * @param replicationFactor -1 for default.replication.factor, or with {@code assignments}
     * @param assignments the replicas of each partition; empty if the controller chooses them
     * @param configs the topic's configs; a null value is refused
     */
    public record NewTopic(
            String name,
            int partitions,
            short replicationFactor,
            List<Assignment> assignments,
            Map<String, @Nullable String> configs) {

        /** Returns a topic whose replicas the controller chooses. */
        public static NewTopic of(
                String name, int partitions, short replicationFactor, Map<String, @Nullable String> configs) {
            return new NewTopic(name, partitions, replicationFactor, List.of(), configs);
        }
    }

    /** The replicas of a partition; the first is the preferred leader. */
    public record Assignment(int partition, List<Integer> brokers) {}

    /**
     * The result for one topic.
     *
     * @param id zero on failure
     * @param error null on success
     */
    public record Outcome(
            String name,
            Uuid id,
            int partitions,
            short replicationFactor,
            Map<String, String> configs,
            @Nullable ApiException error) {

        public static Outcome refused(String name, ApiException error) {
            return new Outcome(name, Uuid.ZERO_UUID, -1, (short) -1, Map.of(), error);
        }
    }
}
