package dev.millrace.broker.coordination.transaction;

import dev.millrace.broker.coordinator.transaction.TransactionMarker;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** Port for writing commit and abort markers to partitions. */
@FunctionalInterface
public interface TransactionMarkerWriter {

    /**
     * Appends a marker to a partition. Any thread.
     *
     * @param outcome called once, on any thread: with NONE when the marker is committed, UNKNOWN_TOPIC_OR_PARTITION
     *     when the partition does not exist, or the error of the append
     */
    void write(TopicPartition partition, TransactionMarker marker, Consumer<Errors> outcome);

    /** Appends a marker to several partitions. */
    default void writeAll(
            Set<TopicPartition> partitions, TransactionMarker marker, BiConsumer<TopicPartition, Errors> outcomes) {
        partitions.forEach(partition -> write(partition, marker, error -> outcomes.accept(partition, error)));
    }
}
