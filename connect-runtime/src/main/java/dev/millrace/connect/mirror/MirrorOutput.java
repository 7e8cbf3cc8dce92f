package dev.millrace.connect.mirror;

import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** Takes the results of a mirror in their order, and sends them after each step. */
public interface MirrorOutput {

    /** @param record null if only the offset moves */
    void accept(SourceRecord offset, @Nullable ProducerRecord<byte[], byte[]> record);

    /** Begins the records that a target applies together, unless such a group is open. */
    void beginGroup();

    void endGroup();

    boolean isInGroup();

    /** Returns whether a topic has records that its readers can't see yet. */
    boolean isUncommitted(String topic);

    /** Has all records committed before the next step. */
    void commit();
}
