package dev.millrace.connector.jdbc.sink.row;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * A database's faster way to write many rows. Each task has one. A failure rolls the transaction back, so a writer needs no savepoint. The sink then
 * looks for a refused row by halving; after any other failure that is not transient, the table gets plain statements.
 */
public interface BulkWriter {

    /** Called before the first rows of each transaction. The connection and the tables may have changed since the last one. */
    default void onTransaction() {}

    /**
     * Writes rows with one target and action, in the open transaction. A delete has only its key. Returns false, without any change, if they need plain statements.
     */
    boolean write(Connection connection, List<SinkRow> rows) throws SQLException;

    /** Like {@link #write}, for rows in columnar form, whose keys may repeat. Returns false, without any change, if they must be written as single rows. */
    default boolean writeColumns(Connection connection, ColumnarRows rows) throws SQLException {
        return false;
    }

    /** A writer that also finds rows by all their values. */
    interface Keyless extends BulkWriter {
        /** Writes deletes by values and the inserts between them, with the same effect as in their order. Returns how many have changed the table. */
        int writeKeyless(Connection connection, List<SinkRow> rows) throws SQLException;
    }
}
