package dev.millrace.connector.jdbc.source.query;

import dev.millrace.connector.jdbc.dialect.SourceDialect;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.sql.Statement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads many pages and tables in one transaction, so that they are from one state of the database. After each page, it returns to a
 * savepoint. That releases the table's lock, so the application's migrations don't wait for the whole reading. Database's thread only.
 */
final class Snapshot {

    private static final String SAVEPOINT = "SAVEPOINT millrace";

    private final SourceDialect dialect;
    private final List<String> beginning;

    /** The connection with the open transaction. */
    private @Nullable Connection open;

    private boolean hasRead;
    private volatile boolean isTorn;

    Snapshot(SourceDialect dialect, List<String> beginning) {
        this.dialect = dialect;
        this.beginning = beginning;
    }

    /** Returns whether the rows are from several states, since a failure has ended a transaction. Any thread. */
    boolean isTorn() {
        return isTorn;
    }

    <T> T read(Connection connection, Session.Work<T> work) throws SQLException {
        boolean isNew = !connection.equals(open);
        try {
            if (isNew) {
                begin(connection);
            }
            T result = work.run(connection);
            requireOriginalTables(connection);
            execute(connection, "ROLLBACK TO " + SAVEPOINT);
            if (isNew && hasRead) {
                isTorn = true;
            }
            hasRead = true;
            return result;
        } catch (SQLException | RuntimeException e) {
            try {
                end(connection);
            } catch (SQLException notEnded) {
                e.addSuppressed(notEnded);
                connection.close();
            }
            throw e;
        }
    }

    private void begin(Connection connection) throws SQLException {
        dialect.isolate(connection, Connection.TRANSACTION_REPEATABLE_READ);
        connection.setAutoCommit(!dialect.needsTransaction(Connection.TRANSACTION_REPEATABLE_READ));
        open = connection;
        for (String sql : beginning) {
            execute(connection, sql);
        }
        execute(connection, SAVEPOINT);
    }

    private void requireOriginalTables(Connection connection) throws SQLException {
        String query = dialect.rewrittenTablesQuery();
        if (query != null) {
            try (Statement statement = connection.createStatement();
                    ResultSet tables = statement.executeQuery(query)) {
                if (tables.next()) {
                    throw new SQLTransientException(tables.getString(1) + " was truncated or replaced meanwhile");
                }
            }
        }
    }

    void end(Connection connection) throws SQLException {
        boolean isOpen = connection.equals(open);
        open = null;
        if (isOpen) {
            execute(connection, "ROLLBACK");
            connection.setAutoCommit(true);
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
