package dev.millrace.connector.jdbc.sink.row;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Writes many rows in a way that is specific to one database, and faster than plain SQL statements.
 *
 * <p>A writer needs no savepoint, since the sink rolls the whole transaction back after a failure. If the database has refused a row, the sink finds that row
 * itself. If {@link #write} or {@link #writeColumns} fails for another reason that is not transient, the sink tries plain statements for that table.
 */
public interface BulkWriter {

    /** Called before the first rows of each transaction. The connection and the tables may have changed since the last one. */
    default void onTransaction() {}

    /**
     * Writes rows that all have the same target and action, in the open transaction. The row of a delete has only the values of its key. Returns false, and
     * changes nothing, if the rows must be written with plain statements.
     */
    boolean write(Connection connection, List<SinkRow> rows) throws SQLException;

    /** Like {@link #write}, for rows in columnar form, whose keys may repeat. Returns false, and changes nothing, if the rows must go to {@link #write}. */
    default boolean writeColumns(Connection connection, ColumnarRows rows) throws SQLException {
        return false;
    }

    /** A bulk writer that can write to tables without a key. In such a table, a delete finds its row by comparing all columns. */
    interface Keyless extends BulkWriter {
        /**
         * Writes a mix of inserts and of deletes that find their row by all its values. The effect must be the same as if the rows were written one by one, in
         * the order of the list. Returns how many of the rows have changed the table.
         */
        int writeKeyless(Connection connection, List<SinkRow> rows) throws SQLException;
    }
}
