package dev.millrace.streams.runtime;

import dev.millrace.streams.process.StreamTask;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/** The offsets before which the tasks may process records. A limited partition without an end may not be read at all. */
record InputLimits(Predicate<String> isLimited, Map<TopicPartition, Long> ends) {
    static final InputLimits NONE = new InputLimits(topic -> false, Map.of());
    static final InputLimits CLOSED = new InputLimits(topic -> true, Map.of());

    long of(TopicPartition partition) {
        return isLimited.test(partition.topic()) ? ends.getOrDefault(partition, 0L) : StreamTask.NO_LIMIT;
    }
}
