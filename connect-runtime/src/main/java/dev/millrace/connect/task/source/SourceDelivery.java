package dev.millrace.connect.task.source;

import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.producer.RecordBlock;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.connect.source.SourceRecord;

/** Writes the records of a source task and their offsets. Task's thread only. */
public interface SourceDelivery {

    /** Prepares for the start of the connector. With exactly-once, fences earlier instances of this task. */
    void prepare();

    /** Marks the start of a batch that is not empty. */
    default void batchBegan(long pollStartMs, int records) {}

    /**
     * Sends a record without waiting for the broker.
     *
     * @throws org.apache.kafka.common.errors.RetriableException when the producer can't take it now
     */
    void send(SourceRecord original, ProducerRecord<byte[], byte[]> record);

    /** Returns whether it can send rows without a record for each. */
    default boolean takesBlocks() {
        return false;
    }

    /** Sends converted rows, if it {@link #takesBlocks}. */
    default void sendBlock(List<SourceRecord> originals, RecordBlock block) {
        throw new UnsupportedOperationException("This delivery takes single records");
    }

    /** Sends a dead letter in place of a record. The record's offset counts when the letter is written. */
    default void sendDeadLetter(SourceRecord original, ProducerRecord<byte[], byte[]> letter) {
        send(original, letter);
    }

    /** Skips a dropped or failed record: nothing is written, but its offset counts. */
    void drop(SourceRecord original);

    /** Stores an offset that no record carries, once the earlier records of its partition are written. */
    void store(SourceEvent.Offset offset);

    /** Marks the end of a batch. */
    void batchEnded(long nowMs);

    /** Called when the connector has no records. */
    void idle(long nowMs);

    /** Returns the number of records whose offsets are not committed. */
    long uncommitted();

    /**
     * Throws the error of another thread.
     *
     * @throws org.apache.kafka.connect.errors.ConnectException when the task must fail
     */
    void throwIfFailed();

    /** Commits before a longer pause. */
    void pause(long nowMs);

    /**
     * Abandons a task that did not stop in time: it writes no more records and offsets, and waits for the broker end. Any
     * thread.
     */
    void abandon();

    /**
     * Commits if possible and closes the producer.
     *
     * @param failed whether the task has failed
     */
    void close(boolean failed);
}
