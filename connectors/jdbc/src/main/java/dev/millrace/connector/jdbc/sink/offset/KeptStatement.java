package dev.millrace.connector.jdbc.sink.offset;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one prepared statement for as long as its connection lives, since some drivers take longer to prepare a statement than to run it. The statement is
 * closed together with the connection.
 */
final class KeptStatement {
    interface Use {
        void run(PreparedStatement statement) throws SQLException;
    }

    private final Supplier<String> sql;
    private @Nullable Connection owner;
    private @Nullable PreparedStatement statement;
    private volatile boolean isValid;

    KeptStatement(Supplier<String> sql) {
        this.sql = sql;
    }

    /** Makes the next use prepare the statement again, since its SQL may have changed. Any thread. */
    void invalidate() {
        isValid = false;
    }

    /**
     * Runs work with the statement. A failure may close the statement or leave an unsent batch in it, so the next call after a failure prepares a new
     * statement. Database's thread only.
     */
    void use(Connection connection, Use use) throws SQLException {
        if (!connection.equals(owner)) {
            statement = null;
        } else if (statement != null && !isValid) {
            statement.close();
            statement = null;
        }
        if (statement == null) {
            isValid = true;
            statement = connection.prepareStatement(sql.get());
            owner = connection;
        }
        try {
            use.run(statement);
        } catch (SQLException | RuntimeException e) {
            invalidate();
            throw e;
        }
    }
}
