package dev.millrace.operations.cluster.topics;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.millrace.operations.cluster.LogSizes;
import dev.millrace.operations.cluster.Offsets;
import dev.millrace.operations.cluster.Ranges;
import java.util.List;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.jspecify.annotations.Nullable;

/**
 * A partition of a topic. Its figures are null while its leader does not answer.
 *
 * @param leader null for an offline partition
 * @param start the first offset
 * @param end the offset of the next record
 * @param sizeBytes the size of the leader's replica
 */
public record PartitionState(
        int partition,
        @Nullable Integer leader,
        List<Integer> replicas,
        List<Integer> inSync,
        @Nullable Long start,
        @Nullable Long end,
        @Nullable Long sizeBytes) {

    static PartitionState of(String topic, TopicPartitionInfo info, Ranges ranges, LogSizes sizes) {
        var partition = new TopicPartition(topic, info.partition());
        Integer leader = Offsets.hasLeader(info) ? info.leader().id() : null;
        Ranges.Range range = ranges.of(partition);
        return new PartitionState(
                info.partition(),
                leader,
                info.replicas().stream().map(Node::id).toList(),
                info.isr().stream().map(Node::id).toList(),
                range == null ? null : range.start(),
                range == null ? null : range.end(),
                leader == null ? null : sizes.of(partition, leader));
    }

    /** Returns the number of offsets, which include transaction markers and the gaps of compaction. */
    @JsonProperty
    public @Nullable Long records() {
        return start == null || end == null ? null : end - start;
    }
}
