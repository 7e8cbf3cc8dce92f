package dev.millrace.streams.process;

import java.util.function.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Receives the output records of a task: a producer, or the topics of a test. Records of a partition are delivered in the
 * order of the calls. The result of the delivery is checked before a commit, not here.
 */
@FunctionalInterface
public interface RecordCollector {

    /** Chooses the partition by the key's hash, as Kafka's producer does. */
    int BY_KEY = -1;

    /**
     * Sends a record.
     *
     * @param headers null for none
     * @throws dev.millrace.streams.errors.DeliveryException if the client accepts no more records
     */
    void send(
            String topic,
            int partition,
            byte @Nullable [] key,
            byte @Nullable [] value,
            long timestampMs,
            @Nullable Headers headers);

    /**
     * Sends a record whose refusal, as for its size or by a timeout, the caller handles. With exactly-once, a refusal fails the task in any case.
     *
     * @param onRefusal runs on the task's thread before the next commit. It returns to drop the record, or throws a {@link
     *     dev.millrace.streams.errors.DeliveryException} to have the task repeat its uncommitted work
     */
    default void send(ProducerRecord<byte[], byte[]> record, Consumer<Exception> onRefusal) {
        send(
                record.topic(),
                record.partition() == null ? BY_KEY : record.partition(),
                record.key(),
                record.value(),
                record.timestamp(),
                record.headers());
    }

    /** Returns whether records that were sent after the last commit outlive a crash in part. Tasks then need an {@link dev.millrace.streams.process.schedule.OrderedCommit}. */
    default boolean isAtLeastOnce() {
        return false;
    }

    /** Returns the number of a topic's partitions, for operators with a partitioner of their own. */
    default int partitionCount(String topic) {
        return 1;
    }
}
