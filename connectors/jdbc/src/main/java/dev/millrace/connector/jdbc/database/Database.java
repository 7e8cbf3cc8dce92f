package dev.millrace.connector.jdbc.database;

import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.FailureKind;
import dev.millrace.rows.contract.Contact;
import dev.millrace.rows.contract.end.Trait;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Text;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.connect.errors.ConnectException;
import org.jdbi.v3.core.ConnectionException;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.HandleCallback;
import org.jdbi.v3.core.HandleConsumer;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.jdbi.v3.core.statement.NoTemplateEngine;
import org.jdbi.v3.core.statement.SqlStatements;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The database of one task: all work uses one connection on one thread. Task's thread only. */
public final class Database implements AutoCloseable {

    /** A transaction that was started. */
    public interface Running {

        /** Waits for its end, and throws its failure. */
        void await();
    }

    interface Request<T> {
        T run() throws SQLException;
    }

    /** The start of messages for failures that are not a record's fault. */
    public static final String FAILED = "the database failed: ";

    private static final Logger LOG = LoggerFactory.getLogger(Database.class);

    /** Keeps the tasks of this worker from writing to a database while one defines a table there, where the database does not. */
    private static final Map<String, ReadWriteLock> DEFINITIONS = new ConcurrentHashMap<>();

    private static final long LOAD_GAP_MS_MAX = 1_000;
    private static final int DEFINITION_MS_MAX = (int) TimeUnit.HOURS.toMillis(12);

    private final ConnectionConfig config;
    private final Contact contact;
    /** Whether a worker shows the retries in the contact, as it does for a task. */
    private final boolean isWatched;

    private final DatabaseThread thread;
    private final KeptConnection connection;
    private final Jdbi jdbi;
    private final ReadWriteLock definitions;
    private final @Nullable String limits;
    private final long releaseAfterMs;
    private final TableTerms terms = new TableTerms();
    private final NewTables newTables = new NewTables();
    private volatile boolean isLoading;

    /** The database's thread only. */
    private @Nullable LongTransaction longTransaction;

    private Database(ConnectionConfig config, int idleTimeoutMs, @Nullable Contact contact) {
        this.isWatched = contact != null;
        this.contact = contact != null ? contact : new Contact();
        this.config = config;
        this.thread = new DatabaseThread(Thread.currentThread().getName() + "-database");
        this.connection = new KeptConnection(config, idleTimeoutMs);
        this.limits = config.dialect().limitTransaction(idleTimeoutMs);
        this.releaseAfterMs = config.dialect().releaseAfterMs(config.url());
        // The URL of a file has many spellings, so all embedded databases of a kind share a lock.
        String place = config.dialect().traits(config.url()).contains(Trait.IN_PROCESS)
                ? config.dialect().name()
                : config.url().split("[?;]", 2)[0];
        this.definitions = DEFINITIONS.computeIfAbsent(place, any -> new ReentrantReadWriteLock());
        this.jdbi = Jdbi.create(connection);
        jdbi.getConfig(SqlStatements.class).setSqlParser(new PositionalSql());
        jdbi.setTemplateEngine(new NoTemplateEngine()); // The default loads a lexer, and takes <name> for a variable.
    }

    /**
     * Connects to the database.
     *
     * @throws ConnectException in one line, when that is not possible with these settings
     */
    public static Database connect(ConnectionConfig config) {
        return connect(config, 0, null);
    }

    /** Connects with a limit for idle transactions, where the server has one; 0 for none. */
    public static Database connect(ConnectionConfig config, int idleTimeoutMs, @Nullable Contact contact) {
        Database database = new Database(config, idleTimeoutMs, contact);
        try {
            database.attempt(Text.format("{connection.url}: can't connect: "), () -> database.run(handle -> {}));
            return database;
        } catch (RuntimeException | Error e) {
            database.close();
            throw e;
        }
    }

    public ConnectionConfig config() {
        return config;
    }

    public Dialect dialect() {
        return config.dialect();
    }

    public Catalog catalog() {
        return new Catalog(this, dialect(), dialect().engine());
    }

    public TableTerms terms() {
        return terms;
    }

    /**
     * Runs work with {@code connection.attempts} attempts, for calls that workers don't retry: a database that is
     * unavailable at the start or during a rebalance would fail the task.
     *
     * @throws ConnectException in one line, which begins with {@code failed}
     */
    public void attempt(Object failed, Runnable work) {
        for (int attempt = 1; ; attempt++) {
            try {
                work.run();
                contact.onSuccess(this);
                return;
            } catch (JdbiException e) {
                boolean waitsOn = config.attempts() > 1 && waitsForFile(e);
                if (!isTransient(e) || (attempt >= config.attempts() && !waitsOn)) {
                    throw failed(failed, e);
                }
                contact.onRetry(this, problem(failed, e));
                if (waitsOn && attempt == 1 && !isWatched) {
                    Code.UNREACHABLE.warn("waiting: {}", explain(e));
                }
                LOG.info(
                        "database not ready, tries again: attempt={} of={} error={}",
                        attempt,
                        config.attempts(),
                        explain(e));
                pause(config.backoffMs());
            }
        }
    }

    public <T> T call(HandleCallback<T, SQLException> work) {
        return thread.call(() -> withHandle(work));
    }

    private <T> T withHandle(HandleCallback<T, SQLException> work) {
        // A transaction that has created tables gets all work even after it has failed. It then refuses the work, which
        // would rely on those tables.
        LongTransaction creating = newTables.transaction();
        LongTransaction within = creating == null ? longTransaction : creating;
        return request(() -> within == null ? jdbi.withHandle(work) : within.run(work, true));
    }

    @SuppressWarnings("ReturnValueIgnored") // The caller waits only for the end.
    Running startRequest(Request<?> work) {
        return thread.start(() -> request(work))::get;
    }

    private <T> T request(Request<T> work) {
        contact.onRequest(this);
        try {
            return work.run();
        } catch (SQLException e) {
            throw dropSpoiled(new ConnectionException(e));
        } catch (JdbiException e) {
            throw dropSpoiled(e);
        } finally {
            contact.onRequestEnd(this);
            if (releaseAfterMs > 0) {
                thread.whenIdle(isLoading ? LOAD_GAP_MS_MAX : releaseAfterMs, () -> {
                    if (longTransaction == null) {
                        isLoading = false;
                        connection.close();
                    }
                });
            }
        }
    }

    private JdbiException dropSpoiled(JdbiException e) {
        if (kindOf(e) == FailureKind.LOCKED_FILE || (sharesFile() && kindOf(e) == FailureKind.TRANSIENT)) {
            connection.close();
        }
        return e;
    }

    public void run(HandleConsumer<SQLException> work) {
        call(handle -> {
            work.useHandle(handle);
            return true;
        });
    }

    /** Runs work in a transaction: commits when it returns, and rolls back when it throws. */
    public void transaction(HandleConsumer<SQLException> work) {
        startTransaction(work).await();
    }

    /** Starts a {@link #transaction} and returns at once. All later work waits for its end. */
    public Running startTransaction(HandleConsumer<SQLException> work) {
        return start(definitions.readLock(), work);
    }

    public LongTransaction begin() {
        return thread.call(() -> request(() -> {
            var begun = new LongTransaction(this, jdbi.open());
            if (locksDefinitions()) {
                definitions.readLock().lock();
            }
            longTransaction = begun;
            return begun.run(handle -> inTransaction(handle.begin(), open -> begun), false);
        }));
    }

    public NewTables newTables() {
        return newTables;
    }

    /** Returns the open {@link LongTransaction}, if there is one. For work on the database's thread. */
    public @Nullable LongTransaction longTransaction() {
        return longTransaction;
    }

    /** Rolls back the {@link LongTransaction}, if one is open. */
    public void rollBack() {
        newTables.onRollback();
        startRequest(() -> {
                    endLongTransaction();
                    return true;
                })
                .await();
    }

    void endLongTransaction() {
        LongTransaction ended = longTransaction;
        if (ended == null) {
            return;
        }
        longTransaction = null;
        try {
            ended.close();
        } catch (JdbiException e) {
            LOG.debug("not rolled back, so the connection is closed: error={}", explain(e));
            connection.close();
        } finally {
            if (locksDefinitions()) {
                definitions.readLock().unlock();
            }
        }
    }

    /** Runs work in a transaction whose waits are limited, within a {@link #call}. */
    public <T> T inTransaction(Handle handle, HandleCallback<T, SQLException> work) throws SQLException {
        return inTransaction(handle, List.of(), work);
    }

    /** @param beginning statements that must precede the transaction's first query */
    public <T> T inTransaction(Handle handle, List<String> beginning, HandleCallback<T, SQLException> work)
            throws SQLException {
        return handle.inTransaction(open -> {
            beginning.forEach(open::execute);
            if (limits != null) {
                // Jdbi's own statement takes a millisecond until it is compiled, and each transaction has this one.
                try (PreparedStatement statement = open.getConnection().prepareStatement(limits)) {
                    statement.execute();
                }
            }
            return work.withHandle(open);
        });
    }

    /** Reads definitions of tables while no task changes one. H2 would show a table's columns without their types. */
    <T> T describe(HandleCallback<T, SQLException> work) {
        return thread.call(() -> locked(definitions.readLock(), work));
    }

    /** Runs a statement that creates or alters a table. */
    public void define(String sql) {
        start(definitions.writeLock(), handle -> handle.execute(sql)).await();
    }

    /** Runs a statement that defines something. Another task may do the same at the same time, and then only one succeeds. */
    public void define(String sql, BooleanSupplier isDefined) {
        try {
            define(sql);
        } catch (JdbiException e) {
            if (isTransient(e) || !isDefined.getAsBoolean()) {
                throw e;
            }
        }
    }

    /** Runs a transaction that defines something. It may read all rows of a table, so its silence is no outage. */
    public void defineAll(HandleConsumer<SQLException> work) {
        start(definitions.writeLock(), handle -> runLong(handle, work)).await();
    }

    /** Runs work whose silence is no outage, within a transaction. */
    public void runLong(Handle handle, HandleConsumer<SQLException> work) throws SQLException {
        Connection open = handle.getConnection();
        int timeoutMs = networkTimeoutMs(open);
        contact.onLongWork(this);
        if (timeoutMs > 0) {
            open.setNetworkTimeout(Runnable::run, Math.max(timeoutMs, DEFINITION_MS_MAX));
        }
        try {
            work.useHandle(handle);
        } finally {
            if (timeoutMs > 0 && !open.isClosed()) {
                open.setNetworkTimeout(Runnable::run, timeoutMs);
            }
        }
    }

    private static int networkTimeoutMs(Connection open) throws SQLException {
        try {
            return open.getNetworkTimeout();
        } catch (SQLFeatureNotSupportedException e) {
            return 0; // The driver of an embedded database need not have one.
        }
    }

    private Running start(Lock lock, HandleConsumer<SQLException> work) {
        LongTransaction creating = newTables.transactionOfStatement();
        if (creating != null) {
            return creating.start(work, true);
        }
        return thread.start(() -> {
            endLongTransaction();
            return locked(lock, handle -> inTransaction(handle, work.asCallback()));
        })::get;
    }

    private boolean locksDefinitions() {
        return config.dialect().losesRowsOfAlteredTables() || sharesFile();
    }

    private <T> T locked(Lock lock, HandleCallback<T, SQLException> work) {
        if (!locksDefinitions()) {
            return withHandle(work);
        }
        lock.lock();
        try {
            return withHandle(work);
        } finally {
            lock.unlock();
        }
    }

    /** Notes that a long read has returned rows, so the database does not hang. */
    public void onRows() {
        contact.onPartialAnswer(this);
    }

    public Contact contact() {
        return contact;
    }

    public FailureKind kindOf(Throwable e) {
        SQLException failure = cause(e);
        FailureKind kind = failure == null ? FailureKind.OTHER : dialect().kindOf(failure);
        boolean passes = failure instanceof SQLTransientException || failure instanceof SQLRecoverableException;
        // A driver may use those classes for any SQLSTATE that it does not know, such as that of a trigger.
        return passes && !kind.isTransient() && !kind.isOfRecord() ? FailureKind.TRANSIENT : kind;
    }

    /** Returns whether a retry may help. */
    public boolean isTransient(JdbiException e) {
        return kindOf(e).isTransient();
    }

    /** Returns whether other programs can open the database only while this process has no connection. */
    public boolean sharesFile() {
        return releaseAfterMs > 0;
    }

    /** During a load, the connection outlasts the gaps between transactions, since closing a file may rewrite much of it. */
    public void setLoading(boolean loading) {
        isLoading = loading;
    }

    /** Closes the connection, and waits. The next work opens another. */
    public void leaveFile(long pauseMs) {
        disconnect();
        pause(pauseMs);
    }

    /** Returns whether another program uses the file that this task has released for it. Such a failure counts toward no limit of retries. */
    public boolean waitsForFile(JdbiException e) {
        return sharesFile() && kindOf(e) == FailureKind.LOCKED_FILE;
    }

    /** Returns the answer to a question that the caller can do without; nothing if the database refuses it. Throws if a retry may help. */
    public <T> Optional<T> unlessRefused(Supplier<T> question) {
        try {
            return Optional.of(question.get());
        } catch (JdbiException e) {
            if (isTransient(e)) {
                throw e;
            }
            LOG.debug("query refused: error={}", explain(e));
            return Optional.empty();
        }
    }

    /** Returns the failure in one line for logs and users. */
    public String explain(JdbiException e) {
        SQLException failure = cause(e);
        return failure == null ? String.valueOf(e.getMessage()) : config.explain(failure);
    }

    public ConnectException failed(Object what, JdbiException e) {
        return problem(what, e).toException(shown(e));
    }

    /** @param what precedes the database's reason, as a part for {@link Text#of} */
    public Problem problem(Object what, JdbiException e) {
        FailureKind kind = kindOf(e);
        return Problem.of(kind.code(), what, kind == FailureKind.NO_UNIQUE_KEY ? Dialect.NO_UNIQUE_KEY : explain(e));
    }

    /**
     * Returns the driver's failure for stack traces, without its own text, which contains statements, values and the URL.
     */
    public Exception shown(JdbiException e) {
        SQLException failure = cause(e);
        if (failure == null) {
            return e;
        }
        SQLException shown = new SQLException(config.explain(failure), failure.getSQLState(), failure.getErrorCode());
        shown.setStackTrace(failure.getStackTrace());
        return shown;
    }

    /** Returns the first SQL failure behind an exception, or null. */
    public static @Nullable SQLException cause(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof BatchUpdateException batch && batch.getNextException() != null) {
                return batch.getNextException();
            }
            if (cause instanceof SQLException sql && !(sql.getCause() instanceof SQLException)) {
                return sql;
            }
        }
        return null;
    }

    static void pause(long ms) {
        try {
            TimeUnit.MILLISECONDS.sleep(ms);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectException("stopped while waiting for the database", e);
        }
    }

    @Override
    public void close() {
        disconnect();
        thread.close();
    }

    private void disconnect() {
        thread.call(() -> {
            connection.close();
            return true;
        });
    }
}
