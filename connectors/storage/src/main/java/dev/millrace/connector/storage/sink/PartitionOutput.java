package dev.millrace.connector.storage.sink;

import java.io.IOException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Writes the records of one topic partition. An {@link IOException} leaves a state from which the same call can be repeated. */
sealed interface PartitionOutput permits PartitionFiles, TableFile {

    /**
     * Takes the partition over.
     *
     * @param id of the topic; null if the worker does not tell it
     * @return the offset to read from, or -1 for the committed one
     */
    long open(@Nullable String id) throws IOException;

    /** Looks at a record before any of its batch is added. */
    default void preview(SinkRecord record) throws IOException {}

    /** Returns, after a batch, whether the partition must be read again from its beginning. */
    default boolean takeRewind() {
        return false;
    }

    /** Takes a record: writes it, sets it aside, or skips it when it is known. Returns the memory that this has taken. */
    long add(SinkRecord record) throws IOException;

    /** Finishes the files that are due. Returns the time until the next are; {@link Long#MAX_VALUE} without unfinished rows. */
    long finishDue() throws IOException;

    /** Finishes the files, whatever their age. */
    void finishOpen() throws IOException;

    /**
     * Returns the offset to commit: that of the first record that is not in a finished file.
     *
     * @param delivered the offset after the last record that the task has received
     */
    long committable(long delivered);

    /** Stores the offset after records without a row, so that they are not read, and set aside, again after a restart. */
    default void passRecordsWithoutRow(long delivered) throws IOException {}

    /** Writes the buffered bytes, and releases their memory. */
    default void releaseBuffers() throws IOException {}

    /** Estimates the memory that {@link #releaseAll} would release. */
    long heldBytes();

    /** Returns the size of the rows that wait on the local disk until their files are finished. */
    default long spooledBytes() {
        return 0;
    }

    void releaseAll() throws IOException;

    /** Finishes the files, or gives them up when that fails: their records are then read again. */
    void close();
}
