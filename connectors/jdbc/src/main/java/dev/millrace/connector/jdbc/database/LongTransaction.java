package dev.millrace.connector.jdbc.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.HandleCallback;
import org.jdbi.v3.core.HandleConsumer;

/**
 * A transaction that stays open between calls. Queries of its {@link Database} run within it. Any other transaction, and any statement that creates or alters a
 * table, rolls it back first, since many databases would commit it. {@link NewTables} makes an exception to that. The public methods are for the task's thread,
 * the others for the database's.
 */
public final class LongTransaction {
    /** The transaction is rolled back, so its work has to start over. */
    public static final class EndedException extends RuntimeException {
        private EndedException() {
            super("the transaction was rolled back", null, false, false);
        }
    }

    private final Database database;
    private final Handle handle;
    private volatile boolean isOpen = true;

    LongTransaction(Database database, Handle handle) {
        this.database = database;
        this.handle = handle;
    }

    public boolean isOpen() {
        return isOpen;
    }

    /** @param mayFail whether a failure undoes only this work, if the database has savepoints */
    public Database.Running start(HandleConsumer<SQLException> work, boolean mayFail) {
        return database.startRequest(() -> run(work.asCallback(), mayFail));
    }

    public void commit() {
        start(
                        open -> {
                            open.commit();
                            database.endLongTransaction();
                        },
                        false)
                .await();
        database.newTables().onEnd();
    }

    <T> T run(HandleCallback<T, SQLException> work, boolean mayFail) throws SQLException {
        if (!isOpen) {
            throw new EndedException();
        }
        Connection connection = handle.getConnection();
        Savepoint before = null;
        try {
            before = mayFail && connection.getMetaData().supportsSavepoints() ? connection.setSavepoint() : null;
            T result = work.withHandle(handle);
            if (before != null) {
                connection.releaseSavepoint(before);
            }
            return result;
        } catch (SQLException | RuntimeException e) {
            if (before == null || !returnsTo(before, e)) {
                database.endLongTransaction();
            }
            throw e;
        }
    }

    private boolean returnsTo(Savepoint savepoint, Exception cause) {
        try {
            handle.getConnection().rollback(savepoint);
            handle.getConnection().releaseSavepoint(savepoint);
            return !database.kindOf(cause).isTransient();
        } catch (SQLException e) {
            cause.addSuppressed(e);
            return false;
        }
    }

    void close() {
        isOpen = false;
        try (handle) {
            if (handle.isInTransaction()) {
                handle.rollback();
            }
        }
    }
}
