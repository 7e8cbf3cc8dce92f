package dev.millrace.connect.mirror;

import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.producer.RecordBlock;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.connect.source.SourceRecord;

/** Takes the results of a mirror in their order, and sends them after each step. */
public interface MirrorOutput {

    /** @param origin has the record's source offset */
    void accept(SourceRecord origin, ProducerRecord<byte[], byte[]> record);

    default void acceptAll(SourceRecord origin, RecordBlock records) {
        for (int row = 0; row < records.size(); row++) {
            accept(origin, records.record(row, records.partition()));
        }
    }

    /** Sets the source's time for the next records. */
    void setTime(long epochMicros);

    /** Notes that the records so far have all changes of the source up to a time. */
    void onReadUntil(SourceEvent.Heartbeat heartbeat);

    /** Notes that the records so far make up the state at a position of the source's log. */
    void onReached(SourceEvent.Reached reached);

    void store(SourceEvent.Offset offset);

    /** Begins the records that a target applies together, unless such a group is open. */
    void beginGroup();

    void endGroup();

    boolean isInGroup();

    /** Returns whether a topic has records that its readers can't see yet. */
    boolean isUncommitted(String topic);

    /** Has all records committed before the next step. */
    void commit();
}
