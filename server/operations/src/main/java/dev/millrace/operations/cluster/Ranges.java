package dev.millrace.operations.cluster;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The offsets of partitions. A partition whose leader does not answer is missing. */
public record Ranges(Map<TopicPartition, Range> known) {
    /** The first offset of a partition, and that of its next record. */
    public record Range(long start, long end) {}

    public static Ranges read(ClusterClient client, Collection<TopicDescription> topics) {
        Deadline deadline = client.deadline();
        Offsets earliest = Offsets.request(client, topics, OffsetSpec.earliest());
        Offsets latest = Offsets.request(client, topics, OffsetSpec.latest());
        Map<TopicPartition, Long> starts = earliest.await(deadline);
        Map<TopicPartition, Range> known = new HashMap<>();
        latest.await(deadline).forEach((partition, end) -> {
            Long start = starts.get(partition);
            if (start != null) {
                known.put(partition, new Range(Math.min(start, end), end));
            }
        });
        return new Ranges(known);
    }

    public @Nullable Range of(TopicPartition partition) {
        return known.get(partition);
    }

    /** Returns the range of a partition that is about to be changed. */
    public Range require(TopicPartition partition) {
        Range range = known.get(partition);
        if (range == null) {
            throw silent(partition);
        }
        return range;
    }

    /** Returns the refusal of a change to a partition whose leader does not answer. */
    public static ClusterException silent(TopicPartition partition) {
        return ClusterException.refused("partition " + partition.partition() + " of topic " + partition.topic()
                + " does not answer, so nothing is changed: see millrace cluster status");
    }
}
