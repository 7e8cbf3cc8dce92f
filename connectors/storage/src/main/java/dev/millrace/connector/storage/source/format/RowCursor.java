package dev.millrace.connector.storage.source.format;

import dev.millrace.connector.storage.text.MalformedRowException;
import dev.millrace.rows.contract.batch.RowBatch;
import java.io.Closeable;
import java.io.IOException;
import java.util.Map;
import org.apache.kafka.connect.data.Struct;

/** The rows in a task's ranges of a file, in order. It is not used again after an {@link IOException}. One thread at a time. */
public interface RowCursor extends Closeable {

    /** Goes to the next row, which may be malformed. Returns false when there is no complete row now. */
    boolean next() throws IOException;

    Struct value() throws MalformedRowException;

    /** Returns whether the format has {@link #addTo}. */
    default boolean fillsBatches() {
        return false;
    }

    /** Adds the row to a batch in the shape of the last value. Returns false for a row that needs {@link #value}, such as a malformed one. */
    default boolean addTo(RowBatch rows) {
        return false;
    }

    /** Returns the shape of the last value. */
    RecordShape shape();

    /** Returns the row's first line, counted from 1; its number in a format without lines. */
    long line();

    /** Returns the position of the row in the file, for messages. */
    long start();

    /** Returns the row's text for a dead letter. */
    String text();

    /** Returns a checksum of the row's bytes. */
    long crc();

    /** Estimates the memory of the row's record. */
    long recordBytes();

    /** Returns the position in the file from which the next row is read. */
    long offset();

    /** Returns the number of lines up to {@link #offset}. */
    long linesBefore();

    /** Returns all else that the format needs to continue here, as text, numbers and booleans. The map never changes. */
    Map<String, Object> formatState();

    @Override
    default void close() throws IOException {}
}
