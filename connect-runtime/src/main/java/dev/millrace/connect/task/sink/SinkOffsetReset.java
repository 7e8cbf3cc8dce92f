package dev.millrace.connect.task.sink;

import static java.util.Objects.requireNonNull;

import dev.millrace.connect.task.TaskClock;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Applies a sink's {@code auto.offset.reset} in place of its consumer, which would pass over deleted records without a word. Task's thread
 * only.
 */
final class SinkOffsetReset {

    private static final String BY_DURATION = "by_duration:";

    private final Consumer<byte[], byte[]> consumer;
    private final SinkOffsets offsets;
    private final String policy;
    private final TaskClock clock;
    /** The offsets that the reset policy has chosen for partitions without a committed offset, until the connector has opened them. */
    private final Map<TopicPartition, Long> firstPositions = new HashMap<>();

    SinkOffsetReset(Consumer<byte[], byte[]> consumer, SinkOffsets offsets, String policy, TaskClock clock) {
        this.consumer = consumer;
        this.offsets = offsets;
        this.policy = policy;
        this.clock = clock;
    }

    /** Returns the position in a new partition, after choosing one for each partition without a committed offset. */
    long position(TopicPartition partition) {
        try {
            return consumer.position(partition);
        } catch (NoOffsetForPartitionException missing) {
            byPolicy(missing.partitions(), missing).forEach((other, position) -> {
                consumer.seek(other, position);
                firstPositions.put(other, position);
            });
            return consumer.position(partition);
        }
    }

    /** Notes that the connector has sought an offset of its own, so that the reset policy has not decided where the partition begins. */
    void onSeek(TopicPartition partition, long offset) {
        if (offset > 0) {
            firstPositions.remove(partition);
        }
    }

    /** Warns of lost beginnings, or commits the start offsets that the policy has chosen. Call it when the connector has opened its partitions. */
    void onOpened() {
        if (policy.equals("earliest")) {
            firstPositions.forEach(this::warnOfBeginning);
        } else {
            offsets.commitFirst(firstPositions.keySet()); // Else a restart would choose later offsets.
        }
        firstPositions.clear();
    }

    private void warnOfBeginning(TopicPartition partition, long start) {
        if (start > 0) {
            requireLossAllowed();
            Code.LOST_BEGINNING.warn(
                    "The input has lost its beginning: up to {} records of {} were deleted before this sink began; reload their source",
                    number(start),
                    Term.table(partition.topic()).as(partition.toString()));
        }
    }

    /** Positions the consumer in partitions whose offset is not in the log, and reports the records that the sink will never get. */
    void apply(OffsetOutOfRangeException outside) {
        outside.offsetOutOfRangePartitions().forEach((partition, position) -> {
            OffsetAndMetadata cut = outside instanceof LogTruncationException truncated
                    ? truncated.divergentOffsets().get(partition)
                    : null;
            long passed = Math.max(position, offsets.committed(partition));
            // Finds the first offset that the target lacks. A connector may be behind its group by markers, filtered
            // records, or the last record, which our sinks read again to recognize their topic.
            long read = position < offsets.accepted().confirmedEnd(partition) - 1 ? position : passed;
            Set<TopicPartition> one = Set.of(partition);
            long start = requireNonNull(consumer.beginningOffsets(one).get(partition));
            long next = cut != null
                    ? cut.offset()
                    : position < start && start <= passed
                            ? start
                            : requireNonNull(byPolicy(one, outside).get(partition));
            if (next > read) {
                requireLossAllowed();
                Code.LOST_RECORDS.warn(
                        "Lost up to {} records: offsets {} to {} of {} were deleted or skipped before this sink's target had them;"
                                + " if the topic has a retention, remove it; then reload their source",
                        number(next - read),
                        read,
                        next - 1,
                        Term.table(partition.topic()).as(partition.toString()));
            }
            consumer.seek(partition, next);
        });
    }

    private void requireLossAllowed() {
        String refusal = offsets.ledger().orders().lossRefusal();
        if (refusal != null) {
            throw new ConnectException(refusal);
        }
    }

    private Map<TopicPartition, Long> byPolicy(Set<TopicPartition> partitions, RuntimeException refusal) {
        return switch (policy) {
            case "none" -> throw refusal;
            case "earliest" -> consumer.beginningOffsets(partitions);
            case "latest" -> consumer.endOffsets(partitions);
            default -> since(partitions, Duration.parse(policy.substring(BY_DURATION.length())));
        };
    }

    private Map<TopicPartition, Long> since(Set<TopicPartition> partitions, Duration age) {
        long fromMs = Math.max(0, clock.nowMs() - age.toMillis());
        Map<TopicPartition, Long> positions = new HashMap<>(consumer.endOffsets(partitions));
        consumer.offsetsForTimes(partitions.stream().collect(Collectors.toMap(partition -> partition, any -> fromMs)))
                .forEach((partition, first) -> {
                    if (first != null) {
                        positions.put(partition, first.offset());
                    }
                });
        return positions;
    }

    private static String number(long records) {
        return String.format(Locale.ROOT, "%,d", records);
    }
}
