package dev.millrace.streams.runtime.input;

import dev.millrace.streams.process.StreamTask;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/**
 * The offsets before which the tasks may process records.
 *
 * @param ends for the limited topics. A partition without one may not be read at all
 * @param otherEnds for the other topics. A partition without one has no limit
 */
public record InputLimits(
        Predicate<String> isLimited, Map<TopicPartition, Long> ends, Map<TopicPartition, Long> otherEnds) {
    public static final InputLimits NONE = new InputLimits(topic -> false, Map.of(), Map.of());
    public static final InputLimits CLOSED = new InputLimits(topic -> true, Map.of(), Map.of());

    public long of(TopicPartition partition) {
        return isLimited.test(partition.topic())
                ? ends.getOrDefault(partition, 0L)
                : otherEnds.getOrDefault(partition, StreamTask.NO_LIMIT);
    }
}
