package dev.millrace.streams.runtime.input;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.process.count.InputGaps;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Positions a consumer in partitions without a valid offset, each by the policy of its topic. The consumer's own policy must be {@code none}.
 *
 * @param policies returns a value of {@code auto.offset.reset} for a topic
 */
public record OffsetReset(
        Consumer<?, ?> consumer, UnaryOperator<String> policies, LongSupplier wallClockMs, InputGaps gaps) {

    private static final Logger LOG = LoggerFactory.getLogger(OffsetReset.class);
    private static final String BY_DURATION = "by_duration:";

    /**
     * Seeks in the partitions that the exception names.
     *
     * @throws TopologyException if the policy of one is {@code none}
     */
    public void apply(InvalidOffsetException invalid) {
        List<TopicPartition> fromBeginning = invalid.partitions().stream()
                .filter(partition -> policies.apply(partition.topic()).equals("earliest"))
                .toList();
        Map<TopicPartition, Long> beginnings =
                fromBeginning.isEmpty() ? Map.of() : consumer.beginningOffsets(fromBeginning);
        for (TopicPartition partition : invalid.partitions()) {
            String policy = policies.apply(partition.topic());
            if (policy.equals("none")) {
                throw new TopologyException(
                        "Partition " + partition + " has " + describe(invalid, partition)
                                + " and its reset policy is none: commit an offset for it, or choose another policy.",
                        invalid);
            }
            boolean isPassed =
                    invalid instanceof OffsetOutOfRangeException outside && isPassedByGroup(partition, outside);
            if (invalid instanceof OffsetOutOfRangeException && !isPassed) {
                LOG.warn(
                        "Partition {} has {}, so records may have been deleted before they were processed: policy={}",
                        partition,
                        describe(invalid, partition),
                        policy);
            }
            // After an unclean leader election, the records before the cut are those that were processed.
            OffsetAndMetadata cut = invalid instanceof LogTruncationException truncated
                    ? truncated.divergentOffsets().get(partition)
                    : null;
            if (cut != null) {
                consumer.seek(partition, cut);
                continue;
            }
            long next =
                    policy.equals("earliest") ? requireNonNull(beginnings.get(partition)) : offsetBy(policy, partition);
            consumer.seek(partition, next);
            if (isPassed) {
                continue;
            }
            if (invalid instanceof OffsetOutOfRangeException outside) {
                gaps.onLost(
                        partition.topic(),
                        next
                                - requireNonNull(
                                        outside.offsetOutOfRangePartitions().get(partition)));
            } else if (policy.equals("earliest")) {
                gaps.onBeginning(partition, next);
            }
        }
    }

    /** Returns whether another thread has taken over, and processed the deleted records. This one learns that only with its next heartbeat. */
    private boolean isPassedByGroup(TopicPartition partition, OffsetOutOfRangeException outside) {
        Set<TopicPartition> one = Set.of(partition);
        OffsetAndMetadata committed = consumer.committed(one).get(partition);
        long start = requireNonNull(consumer.beginningOffsets(one).get(partition));
        return committed != null
                && committed.offset() >= start
                && requireNonNull(outside.offsetOutOfRangePartitions().get(partition)) < start;
    }

    private static String describe(InvalidOffsetException invalid, TopicPartition partition) {
        return invalid instanceof OffsetOutOfRangeException outside
                ? "no offset " + outside.offsetOutOfRangePartitions().get(partition) + " to continue at"
                : "no committed offset";
    }

    /** The consumer's {@code position} would fail while another partition has no offset yet. */
    private long offsetBy(String policy, TopicPartition partition) {
        long end = requireNonNull(consumer.endOffsets(Set.of(partition)).get(partition));
        if (policy.equals("latest")) {
            return end;
        }
        Duration age = Duration.parse(policy.substring(BY_DURATION.length()));
        long fromMs = Math.max(0, wallClockMs.getAsLong() - age.toMillis());
        OffsetAndTimestamp first =
                consumer.offsetsForTimes(Map.of(partition, fromMs)).get(partition);
        return first == null ? end : first.offset();
    }
}
