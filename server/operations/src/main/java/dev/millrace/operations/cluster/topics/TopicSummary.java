package dev.millrace.operations.cluster.topics;

import dev.millrace.connect.worker.config.InternalTopics;
import dev.millrace.operations.cluster.Orders;
import dev.millrace.operations.cluster.Sums;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A topic with its figures. A figure is null until it is measured, and while a partition's leader does not answer.
 *
 * @param records the offsets between the partitions' starts and ends
 * @param sizeBytes the size of one replica of each partition
 * @param recordsPerSecond the growth of the ends in the last seconds; needs two measurements
 */
public record TopicSummary(
        String name,
        boolean internal,
        @Nullable Integer partitions,
        @Nullable Integer replicationFactor,
        int underReplicated,
        int offline,
        @Nullable Long records,
        @Nullable Long sizeBytes,
        @Nullable Double recordsPerSecond) {

    public static final Orders<TopicSummary> ORDERS = new Orders<>(TopicSummary::name)
            .with("partitions", TopicSummary::partitions)
            .with("replicas", TopicSummary::replicationFactor)
            .with("records", TopicSummary::records)
            .with("size", TopicSummary::sizeBytes)
            .with("rate", TopicSummary::recordsPerSecond);

    /** Returns a topic without figures. */
    public static TopicSummary named(String name) {
        return new TopicSummary(name, InternalTopics.hasUsualName(name), null, null, 0, 0, null, null, null);
    }

    static TopicSummary of(String name, List<PartitionState> partitions, @Nullable Double recordsPerSecond) {
        return new TopicSummary(
                name,
                InternalTopics.hasUsualName(name),
                partitions.size(),
                // A partition has more replicas while it moves.
                partitions.stream()
                        .mapToInt(partition -> partition.replicas().size())
                        .min()
                        .orElse(0),
                (int) partitions.stream()
                        .filter(partition ->
                                partition.inSync().size() < partition.replicas().size())
                        .count(),
                (int) partitions.stream()
                        .filter(partition -> partition.leader() == null)
                        .count(),
                Sums.of(partitions, PartitionState::records),
                Sums.of(partitions, PartitionState::sizeBytes),
                recordsPerSecond);
    }
}
