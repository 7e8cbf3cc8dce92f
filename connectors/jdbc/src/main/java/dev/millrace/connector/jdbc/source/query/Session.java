package dev.millrace.connector.jdbc.source.query;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.dialect.SourceDialect;
import dev.millrace.connector.jdbc.source.scan.OpenTransaction;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handles;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the queries of one task in short transactions. They bypass Jdbi's parser, which would take parts of a user's
 * query for parameters. Reading thread only, but for {@link #cancel}.
 */
public final class Session {

    private static final Logger LOG = LoggerFactory.getLogger(Session.class);

    /** For results of keys and other short values. */
    private static final int FETCH_ROWS = 256;

    interface Work<T> {
        T run(Connection connection) throws SQLException;
    }

    interface ResultReader<T> {
        T read(ResultSet rows) throws SQLException;
    }

    private final Database database;
    private final SourceDialect dialect;
    private final int timeoutSeconds;
    private volatile @Nullable Statement running;
    private List<String> beginning = List.of();
    private @Nullable Snapshot held;
    private @Nullable CommitWatch watch;

    public Session(Database database, SourceDialect dialect, int timeoutMs) {
        this.database = database;
        this.dialect = dialect;
        this.timeoutSeconds = (int) Math.ceil(timeoutMs / 1000.0);
    }

    public Database database() {
        return database;
    }

    public SourceDialect dialect() {
        return dialect;
    }

    /** Sets the statements with which each {@link #inSnapshot} begins, such as the import of a snapshot. */
    public void beginWith(List<String> statements) {
        beginning = statements;
    }

    /** Has each {@link #inSnapshot} see the same state until {@link #releaseSnapshot}, or else notice that it does not. No other query may come between. */
    public void holdSnapshot() {
        List<String> statements =
                new ArrayList<>(database.call(handle -> dialect.beginSnapshot(handle.getConnection())));
        if (statements.isEmpty()) {
            watch = new CommitWatch(database.dialect(), database.config().url());
        } else {
            Optional.ofNullable(database.dialect().limitTransaction(0)).ifPresent(statements::add);
            held = new Snapshot(dialect, statements);
        }
    }

    /** Returns whether the rows since {@link #holdSnapshot} may be from several states. */
    public boolean hasLostSnapshot() {
        return (held != null && held.isTorn()) || (watch != null && watch.isTorn());
    }

    public void releaseSnapshot() {
        Snapshot ended = held;
        held = null;
        watch = null;
        if (ended != null) {
            database.run(handle -> ended.end(handle.getConnection()));
        }
    }

    /** Reads the database's clock. */
    public Instant now() {
        return Instant.ofEpochMilli(
                query(Sql.of(dialect.clockQuery()), each(row -> row.getLong(1))).get(0));
    }

    /** Lists the transactions of {@link SourceDialect#openTransactionsQuery}. */
    public List<OpenTransaction> openTransactions(boolean writersOnly) {
        return list(
                dialect.openTransactionsQuery(writersOnly),
                row -> new OpenTransaction(row.getString(1), row.getObject(2) == null ? null : row.getLong(2)));
    }

    /** Returns the reasons why {@link #openTransactions} is incomplete. */
    public List<String> hiddenTransactions() {
        return list(dialect.hiddenTransactionsQuery(), row -> row.getString(1));
    }

    /** Returns a value for each row of a query; none for null. */
    <T> List<T> list(@Nullable String sql, ResultReader<T> row) {
        return sql == null ? List.of() : query(Sql.of(sql), each(row));
    }

    /** Returns a reader of all rows, for results of a limited size. */
    static <T> ResultReader<List<T>> each(ResultReader<T> row) {
        return rows -> {
            List<T> values = new ArrayList<>();
            while (rows.next()) {
                values.add(row.read(rows));
            }
            return values;
        };
    }

    <T> T query(Sql sql, ResultReader<T> reader) {
        return query(sql, Connection.TRANSACTION_READ_COMMITTED, reader);
    }

    <T> T query(Sql sql, int isolation, ResultReader<T> reader) {
        return run(isolation, connection -> execute(connection, sql, FETCH_ROWS, reader));
    }

    /** Runs statements that see the same columns and rows, as far as the database can ensure that. */
    <T> T inSnapshot(Relation relation, Work<T> work) {
        Work<T> prepared = connection -> {
            for (String sql : dialect.setUpSnapshot(relation.table() == null)) {
                execute(connection, Sql.of(sql), FETCH_ROWS, ResultSet::next);
            }
            return work.run(connection);
        };
        Snapshot snapshot = held;
        if (snapshot == null) {
            CommitWatch commits = watch;
            return run(
                    Connection.TRANSACTION_REPEATABLE_READ,
                    commits == null ? prepared : connection -> commits.read(connection, prepared));
        }
        return database.call(handle -> {
            handle.getConfig(Handles.class).setForceEndTransactions(false); // The transaction outlasts this call.
            return snapshot.read(handle.getConnection(), prepared);
        });
    }

    private <T> T run(int isolation, Work<T> work) {
        return database.call(handle -> {
            Connection connection = handle.getConnection();
            dialect.isolate(connection, isolation);
            return dialect.needsTransaction(isolation)
                    ? database.inTransaction(
                            handle,
                            isolation == Connection.TRANSACTION_REPEATABLE_READ ? beginning : List.of(),
                            transaction -> work.run(connection))
                    : work.run(connection);
        });
    }

    <T> T execute(Connection connection, Sql sql, int fetchRows, ResultReader<T> reader) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql.text())) {
            running = statement;

            statement.setQueryTimeout(timeoutSeconds);
            dialect.limitFetches(statement, fetchRows);
            for (int i = 0; i < sql.parameters().size(); i++) {
                statement.setObject(i + 1, sql.parameters().get(i));
            }
            try (ResultSet rows = statement.executeQuery()) {
                return reader.read(rows);
            }
        } finally {
            running = null;
        }
    }

    /** Asks the database to end the running query. Blocks while the database does not answer. Any thread. */
    public void cancel() {
        Statement statement = running;
        if (statement != null) {
            try {
                statement.cancel();
            } catch (SQLException e) {
                LOG.debug("Query not cancelled: state={}", e.getSQLState());
            }
        }
    }
}
