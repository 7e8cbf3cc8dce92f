package dev.millrace.connector.storage.sink;

import dev.millrace.connector.storage.sink.row.RecordColumns;
import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.contract.batch.RowBatch;
import dev.millrace.rows.contract.batch.SchemaAndRows;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Converts records to rows, and owns the columns that they have had. One thread at a time. */
public interface RowEncoder {

    /** Returns a record's row. A refused record changes nothing. */
    byte[] encode(SinkRecord record, RecordColumns columns) throws BadRowException;

    /** Returns whole values as the columns of the present layout; null if they have to be encoded one by one. It changes nothing. */
    default @Nullable RowBatch encode(SchemaAndRows values) {
        return null;
    }

    /** Sees a table's row before it is encoded. Returns whether the earlier rows must be encoded again, for wider columns. */
    default boolean widenFor(SinkRecord record) {
        return false;
    }

    /** Takes the columns of a record whose values are all missing, for a file without rows. */
    default void describe(SinkRecord blank, RecordColumns columns) throws BadRowException {}

    /** Returns the layout of a file for the last row. Another layout begins another file. */
    FileLayout layout();

    /** Estimates the memory of the columns. */
    default long heldBytes() {
        return 0;
    }
}
