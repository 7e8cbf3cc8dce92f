package dev.millrace.connect.mirror;

import dev.millrace.rows.contract.SourceEvent;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** Takes the results of a mirror in their order, and sends them after each step. */
public interface MirrorOutput {

    /** @param record null if only the offset moves */
    void accept(SourceRecord offset, @Nullable ProducerRecord<byte[], byte[]> record);

    default void store(SourceEvent.Offset offset) {
        accept(new SourceRecord(offset.partition(), offset.value(), null, null, null), null);
    }

    /** Begins the records that a target applies together, unless such a group is open. */
    void beginGroup();

    void endGroup();

    boolean isInGroup();

    /** Returns whether a topic has records that its readers can't see yet. */
    boolean isUncommitted(String topic);

    /** Has all records committed before the next step. */
    void commit();
}
