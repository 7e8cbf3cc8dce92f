package dev.millrace.streams.runtime;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.process.InputGaps;
import dev.millrace.streams.errors.TopologyException;
import java.time.Duration;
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
record OffsetReset(Consumer<?, ?> consumer, UnaryOperator<String> policies, LongSupplier wallClockMs, InputGaps gaps) {

    private static final Logger LOG = LoggerFactory.getLogger(OffsetReset.class);
    private static final String BY_DURATION = "by_duration:";

    /**
     * Seeks in the partitions that the exception names.
     *
     * @throws TopologyException if the policy of one is {@code none}
     */
    void apply(InvalidOffsetException invalid) {
        for (TopicPartition partition : invalid.partitions()) {
            String policy = policies.apply(partition.topic());
            if (policy.equals("none")) {
                throw new TopologyException(
                        "Partition " + partition + " has " + describe(invalid, partition)
                                + " and its reset policy is none: commit an offset for it, or choose another policy.",
                        invalid);
            }
            if (invalid instanceof OffsetOutOfRangeException) {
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
            } else {
                seek(partition, policy);
            }
            if (invalid instanceof OffsetOutOfRangeException outside) {
                gaps.onLost(
                        partition.topic(),
                        consumer.position(partition) - requireNonNull(outside.offsetOutOfRangePartitions().get(partition)));
            } else if (policy.equals("earliest")) {
                gaps.onBeginning(partition, consumer.position(partition));
            }
        }
    }

    private static String describe(InvalidOffsetException invalid, TopicPartition partition) {
        return invalid instanceof OffsetOutOfRangeException outside
                ? "no offset " + outside.offsetOutOfRangePartitions().get(partition) + " to continue at"
                : "no committed offset";
    }

    private void seek(TopicPartition partition, String policy) {
        switch (policy) {
            case "earliest" -> consumer.seekToBeginning(Set.of(partition));
            case "latest" -> consumer.seekToEnd(Set.of(partition));
            default -> seekBack(partition, Duration.parse(policy.substring(BY_DURATION.length())));
        }
    }

    private void seekBack(TopicPartition partition, Duration duration) {
        long fromMs = Math.max(0, wallClockMs.getAsLong() - duration.toMillis());
        OffsetAndTimestamp first =
                consumer.offsetsForTimes(Map.of(partition, fromMs)).get(partition);
        if (first == null) {
            consumer.seekToEnd(Set.of(partition));
        } else {
            consumer.seek(partition, first.offset());
        }
    }
}
