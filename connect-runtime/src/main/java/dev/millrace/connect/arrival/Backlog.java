package dev.millrace.connect.arrival;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * The unprocessed input of a job or sink at one moment. Decides whether its consumer group has processed the records before some offsets.
 *
 * @param offsets the next offset that the group has to process, for each partition
 * @param ends the high watermarks of the same partitions, which lie past open transactions. They are read after the offsets, so the results of
 *     all processed records lie before them.
 * @param holdsResults whether a job has committed input whose results it has yet to send
 */
public record Backlog(Map<TopicPartition, Long> offsets, Map<TopicPartition, Long> ends, boolean holdsResults) {

    /** Reads the log, since a group does not commit the transaction markers and aborted records after its last record. */
    public interface Probe {
        /** Returns whether these ranges of offsets have no record and no open transaction. Both maps have the same partitions. */
        boolean isEmptyBetween(Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends);
    }

    /** Returns the backlog in the partitions of {@code ends}. A partition without a commit within its log counts from its start. */
    public static Backlog of(
            Map<TopicPartition, OffsetAndMetadata> commits,
            Map<TopicPartition, Long> starts,
            Map<TopicPartition, Long> ends,
            Predicate<OffsetAndMetadata> holdsResults) {
        Map<TopicPartition, Long> offsets = new HashMap<>(starts);
        ends.forEach((partition, end) -> {
            OffsetAndMetadata commit = commits.get(partition);
            if (commit != null && commit.offset() <= end) {
                offsets.merge(partition, commit.offset(), Math::max);
            }
        });
        return new Backlog(
                offsets,
                ends,
                ends.keySet().stream()
                        .map(commits::get)
                        .filter(Objects::nonNull)
                        .anyMatch(holdsResults));
    }

    /** Returns whether the group has processed all its input, and has sent all results. */
    public boolean isEmpty(Probe probe) {
        return isEmptyBefore(ends, probe);
    }

    /** Returns whether the group has processed all records before these offsets, and has sent all results. */
    public boolean isEmptyBefore(Map<TopicPartition, Long> goal, Probe probe) {
        Map<TopicPartition, Long> unreached = new HashMap<>();
        Map<TopicPartition, Long> next = new HashMap<>();
        goal.forEach((partition, end) -> {
            long offset = offsets.getOrDefault(partition, 0L);
            if (offset < end) {
                unreached.put(partition, end);
                next.put(partition, offset);
            }
        });
        return !holdsResults && (unreached.isEmpty() || probe.isEmptyBetween(next, unreached));
    }
}
