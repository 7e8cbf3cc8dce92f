package dev.millrace.pipeline.expiry;

import dev.millrace.pipeline.graph.Subscriber;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * Decides how far all sinks and jobs have read a partition.
 *
 * @param committed the offsets of each one's group; none if they are not known
 */
record Readers(Map<Subscriber, Map<TopicPartition, Long>> committed) {

    /** Returns the first offset that a reader still needs; the largest number if the partition has no reader. */
    long needed(TopicPartition partition) {
        return committed.entrySet().stream()
                .mapToLong(reader -> needed(reader.getKey(), reader.getValue(), partition))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private static long needed(Subscriber reader, Map<TopicPartition, Long> offsets, TopicPartition partition) {
        String topic = partition.topic();
        if (reader.global().contains(topic)) {
            return 0; // Each new instance reads it from its beginning.
        }
        return reader.reads(topic) || (!reader.certain() && mayRead(offsets, topic))
                ? offsets.getOrDefault(partition, 0L)
                : Long.MAX_VALUE;
    }

    /** Only its commits show the topics of such a reader. Before the first one, it may need any. */
    private static boolean mayRead(Map<TopicPartition, Long> offsets, String topic) {
        return offsets.isEmpty()
                || offsets.keySet().stream().anyMatch(read -> read.topic().equals(topic));
    }
}
