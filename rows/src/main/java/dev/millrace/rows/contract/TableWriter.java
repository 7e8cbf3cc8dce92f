package dev.millrace.rows.contract;

import java.util.Collection;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;

/** Writes the tables of one sink task. A call that throws a {@code RetriableException} is repeated. Task's thread only. */
public interface TableWriter extends AutoCloseable {

    /** Prepares the tables of newly assigned partitions. Returns the offsets that the target stores, at which their rows continue. */
    Map<TopicPartition, Long> prepare(Collection<TopicPartition> assigned);

    /**
     * Takes rows, deletes and descriptions of empty tables, in the order of their partitions. They may be written later. An empty batch
     * is the time for periodic work.
     */
    void write(Collection<SinkRecord> records);

    /** Returns the offsets up to which the delivered records are durable in the target. The worker commits those. */
    Map<TopicPartition, OffsetAndMetadata> commit(Map<TopicPartition, OffsetAndMetadata> delivered);

    /** Completes the tables at the end of a finite input, for example by closing files or building indexes. More rows may still follow. */
    void finish();

    /** Drops the unwritten rows of partitions that the task loses. */
    void release(Collection<TopicPartition> revoked);

    @Override
    void close();
}
