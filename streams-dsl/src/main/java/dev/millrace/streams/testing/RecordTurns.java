package dev.millrace.streams.testing;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Orders the unread records of all partitions as the test driver of Kafka Streams does: the partition with the earliest next record goes first.
 * There too, a {@link PriorityQueue} decides ties.
 */
final class RecordTurns {

    private final Map<TopicPartition, Queue<Long>> timestamps = new HashMap<>();
    private final Queue<TopicPartition> partitions = new PriorityQueue<>(
            Comparator.comparing(partition -> unread(partition).element()));

    void add(TopicPartition partition, long timestampMs) {
        Queue<Long> unread = timestamps.computeIfAbsent(partition, any -> new ArrayDeque<>());
        unread.add(timestampMs);
        if (unread.size() == 1) {
            partitions.add(partition);
        }
    }

    /** Removes the next record and returns its partition, or null if there is none. */
    @Nullable
    TopicPartition next() {
        TopicPartition partition = partitions.poll();
        if (partition != null) {
            unread(partition).remove();
            if (!unread(partition).isEmpty()) {
                partitions.add(partition);
            }
        }
        return partition;
    }

    void clear() {
        partitions.clear();
        timestamps.clear();
    }

    private Queue<Long> unread(TopicPartition partition) {
        return requireNonNull(timestamps.get(partition));
    }
}
