package dev.millrace.connector.jdbc.postgres.log;

import dev.millrace.connector.jdbc.database.ConnectionConfig;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.source.log.ChangeLog;
import dev.millrace.connector.jdbc.source.log.LogEvent;
import dev.millrace.connector.jdbc.source.log.LogOptions;
import dev.millrace.connector.jdbc.source.log.LoggedTable;
import dev.millrace.connector.jdbc.source.log.NoLogException;
import dev.millrace.connector.jdbc.source.log.Past;
import dev.millrace.connector.jdbc.source.log.TableVersion;
import dev.millrace.connector.jdbc.sql.TableName;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.Condition;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.replication.LogSequenceNumber;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The log of a PostgreSQL database. It has one connection for the slot, and one for queries. */
public final class PostgresLog implements ChangeLog {

    private static final Logger LOG = LoggerFactory.getLogger(PostgresLog.class);

    private static final String ANOTHER_SERVER = "the server is another one, as after a failover or a restore";

    // The fields of a position.
    private static final String SLOT = "slot";
    static final String OWNER = "owner";
    private static final String TIMELINE = "timeline";
    private static final String PUBLICATION = "publication";
    static final String LSN = "lsn";
    private static final String TAKEN = "taken";

    /** How far a server must have this log to have all that was sent. That is beyond the position within a transaction, and after a query. */
    private static final String NEWEST = "newest";

    /** The sent transactions that no query has seen yet. */
    private static final String HIDDEN = "hidden";

    /** Whether a standby has sent the log. */
    private static final String STANDBY = "standby";

    /** Tells a running server from all others. */
    private static final String STARTED_AT =
            "SELECT to_char(pg_postmaster_start_time() AT TIME ZONE 'UTC', 'YYYYMMDDHH24MISSUS')";

    private record Session(
            Queries sql,
            Queries replication,
            Slot slot,
            Publication publication,
            int owner,
            Timeline timeline,
            boolean isStandby) {}

    private final ConnectionConfig config;
    private final Database database;
    private final LogOptions options;
    private final SlotOwner mirror;
    private final List<Connection> connections = new CopyOnWriteArrayList<>();
    private Map<String, ?> stored = Map.of();
    private String publicationVersion = "";
    private @Nullable Publication planned;
    private @Nullable Session session;
    private @Nullable Decoder decoder;
    private @Nullable SlotStream stream;
    private volatile @Nullable PGConnection creatingSlot;
    private volatile String startedAt = "";
    private long startLsn;

    /** The end of the log after the last reading that was ahead of it; {@link Long#MAX_VALUE} during such a reading. */
    private long readAtLsn;

    private boolean mayBePooled;

    public PostgresLog(ConnectionConfig config, Database database, LogOptions options) {
        this.config = config;
        this.database = database;
        this.options = options;
        this.mirror = new SlotOwner(options.mirror(), options.cluster());
    }

    @Override
    public void open(Map<String, ?> position) throws SQLException, NoLogException {
        stored = position;
        mayBePooled = database.call(handle -> Pooler.mayServe(handle.getConnection()));
        requireRoom();
        Queries plain = connect(Map.of());
        if (options.failover()) {
            Failover.requirePrimary(plain);
        }
        Requirements.checkServer(plain);
        startedAt = plain.value(STARTED_AT);
        database.run(handle -> requireSameServer(handle.getConnection()));
        Queries sql = plain.withLocalSettings();
        String first = mirror.firstName(sql);
        planned = publication(sql, first);
        Requirements.checkLevel(sql);
        requireRoom();
        Queries replication;
        Timeline timeline;
        try {
            replication = connect(
                    Map.of("replication", "database", "preferQueryMode", "simple", "assumeMinServerVersion", "13"));
            timeline = Timeline.of(replication);
        } catch (SQLException e) {
            throw Requirements.refusal(sql, e, config, !position.isEmpty());
        }
        requireRoom();
        requireSameServer(replication.connection());
        prepare(replication);
        if (!mayBePooled) {
            prepare(plain); // idle_session_timeout can only be turned off for the whole session.
        }
        int owner = position.get(OWNER) instanceof Number known
                ? known.intValue()
                : ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE);
        Slot slot = new Slot(sql, mirror.slotName(sql, position));
        for (int number = 2; !slot.claim(replication, owner); number++) {
            slot = new Slot(sql, first + "_" + number);
        }
        Requirements.warnOfSlotInRenamedDatabase(new Slot(sql, first));
        session = new Session(sql, replication, slot, publication(sql, slot.name()), owner, timeline, sql.isStandby());
    }

    private Publication publication(Queries sql, String slot) throws SQLException {
        return options.publication().isEmpty()
                ? mirror.publication(sql, slot)
                : new Publication(sql, options.publication(), Publication.Access.GIVEN);
    }

    @Override
    public String serverRun() {
        return startedAt;
    }

    @Override
    public void requireSameServer(Connection connection) throws SQLException {
        if (!startedAt.equals(new Queries(connection).value(STARTED_AT))) {
            throw new SQLTransientException(
                    "its connections have reached different servers; name one host in the URL, or add target_session_attrs=primary");
        }
    }

    @Override
    public String furtherNeeds(Set<TableName> tables) throws SQLException {
        return planned == null ? "" : planned.needs(tables);
    }

    static @Nullable String storedSlot(Map<String, ?> position) {
        return position.get(SLOT) instanceof String name && Slot.isName(name) ? name : null;
    }

    private void requireRoom() throws SQLException, NoLogException {
        try {
            if (mayBePooled) {
                Pooler.requireRoom(config, !stored.isEmpty());
            }
        } catch (NoLogException e) {
            planned = null;
            close(); // The task's next query needs a connection of the pool.
            throw e;
        }
    }

    private Queries connect(Map<String, String> properties) throws SQLException {
        Connection connection = config.open(properties);
        connections.add(connection);
        return new Queries(connection);
    }

    /** Sets up a session that is not shared: a direct one, or one for replication. A slot's snapshot is an idle transaction for the whole first load. */
    private static void prepare(Queries sql) throws SQLException {
        sql.run("""
                SELECT set_config(name, value, false) FROM (VALUES ('lock_timeout', '4s'), ('jit', 'off'), ('synchronous_commit', 'local'),
                    ('idle_in_transaction_session_timeout', '0'), ('idle_session_timeout', '0'), ('transaction_timeout', '0'),
                    ('statement_timeout', '0'), ('wal_sender_timeout', '60s'), ('default_transaction_read_only', 'off'),
                    %s) settings (name, value)
                WHERE current_setting(name, true) IS NOT NULL""".formatted(TextSettings.rows(false)));
    }

    private Session session() {
        return Objects.requireNonNull(session);
    }

    private Decoder decoder() {
        return Objects.requireNonNull(decoder);
    }

    @Override
    public Map<TableName, TableVersion> versions() throws SQLException {
        requireSamePublication();
        return session().publication().versions();
    }

    @Override
    public boolean hasOnlyNewPartitions(TableName table, Predicate<String> isFormer) throws SQLException {
        return session().publication().hasOnlyNewPartitions(table, isFormer);
    }

    @Override
    public boolean mayHaveNewVersions() throws SQLException, InterruptedException {
        return decoder().catalog().hasChanged();
    }

    @Override
    public List<TableName> hiddenAlterations() {
        return decoder().hiddenAlterations();
    }

    private void requireSamePublication() throws SQLException {
        if (decoder != null
                && !publicationVersion.equals(session().publication().version())) {
            throw new SQLTransientException(
                    "the publication " + session().publication().name + " was dropped or changed");
        }
    }

    @Override
    public void select(Set<TableName> tables) throws SQLException {
        session().publication().select(tables);
    }

    @Override
    public @Nullable String resume() throws SQLException {
        Session open = session();
        boolean isPromoted = !open.timeline().text().equals(stored.get(TIMELINE));
        OptionalLong fork = isPromoted
                ? open.timeline().forkFrom(String.valueOf(stored.get(TIMELINE)), open.replication())
                : OptionalLong.of(Long.MAX_VALUE);
        if (fork.isEmpty()) {
            return ANOTHER_SERVER;
        }
        if (!open.slot().name().equals(stored.get(SLOT))
                || !(stored.get(LSN) instanceof Number lsn)
                || !(stored.get(TAKEN) instanceof Number taken)) {
            return "the database is another one, or a mirror of the same name has taken the replication slot";
        }
        Requirements.unreadSlots(open.sql(), mirror.prefix(), open.slot().name())
                .forEach(LOG::warn);
        publicationVersion = open.publication().version();
        decoder = new Decoder(open.sql(), open.publication(), lsn.longValue(), taken.longValue());
        decoder.catalog().restoreHiddenCommits(Objects.toString(stored.get(HIDDEN), ""));
        String loss = open.slot().loss(lsn.longValue());
        long newest = stored.get(NEWEST) instanceof Number known ? known.longValue() : Long.MAX_VALUE;
        // A standby's own slot has sent only what that server has replayed, on whichever timeline.
        if (newest > fork.getAsLong() && !Boolean.TRUE.equals(stored.get(STANDBY))) {
            return ANOTHER_SERVER + ", and the mirror was ahead of it";
        }
        if (loss != null) {
            return isPromoted ? ANOTHER_SERVER + ", and " + loss : loss;
        }
        if (!publicationVersion.equals(stored.get(PUBLICATION))) {
            return "the publication " + open.publication().name + " was dropped or changed";
        }
        if (isPromoted) {
            LOG.info(
                    "The mirror goes on after a failover: timeline={}",
                    open.timeline().number());
        }
        readAtLsn = newest == Long.MAX_VALUE ? end(open.sql()) : newest;
        open.slot().setFailover(open.replication(), options.failover());
        return null;
    }

    @Override
    public boolean hasExpired() throws SQLException {
        return !session().slot().invalidation().isEmpty();
    }

    @Override
    public List<String> begin() throws SQLException, NoLogException {
        Session open = session();
        open.slot().drop();
        publicationVersion = open.publication().version();
        if (publicationVersion.isEmpty()) {
            throw new NoLogException((open.isStandby()
                            ? "a standby can't publish tables; on the primary, "
                            : "the user may not publish tables; ")
                    + open.publication().advice());
        }
        Publication own = mirror.publication(open.sql(), open.slot().name());
        if (!own.name.equals(open.publication().name)) {
            own.drop(); // It is left from the time before the settings named another.
        }
        Requirements.unreadSlots(open.sql(), "millrace_.*", open.slot().name()).forEach(LOG::warn);
        Requirements.warnOfOpenTransactions(open.sql());
        open.replication().run("SET lock_timeout = 0");
        Slot.Start start;
        try {
            creatingSlot = open.replication().connection().unwrap(PGConnection.class);
            start = open.slot().create(open.replication(), options.failover());
            creatingSlot = null;
        } catch (SQLException e) {
            NoLogException refusal = Requirements.refusal(open.sql(), e, config, false);
            open.publication().drop();
            throw refusal;
        }
        decoder = new Decoder(open.sql(), open.publication(), start.lsn(), 0);
        readAtLsn = 0;
        return List.of(
                "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; SET TRANSACTION SNAPSHOT '" + start.snapshot() + "'");
    }

    @Override
    public void follow(Collection<LoggedTable> tables) throws SQLException {
        decoder().follow(tables);
    }

    @Override
    public void followPast(Past past) {
        decoder().followFormer(past.formerTables());
    }

    @Override
    public @Nullable LogEvent next(long waitMs) throws SQLException, InterruptedException {
        try {
            if (stream == null) {
                startLsn = decoder().lsn();
                stream = SlotStream.start(
                        session().replication().connection(),
                        session().slot().name(),
                        session().publication().identifier(),
                        startLsn);
            }
            return decoder().next(stream, waitMs);
        } catch (SQLException e) {
            if (String.valueOf(e.getSQLState()).startsWith("22")) {
                // The log would keep a text in a wrong encoding after its correction.
                LOG.warn("The server can't send a value of its log, so the slot is made again: {}", config.explain(e));
                session().slot().drop();
            }
            // A new log finds a slot or a publication that has gone, and reads the tables again.
            requireSamePublication();
            String loss = session().slot().loss(decoder().lsn());
            throw loss == null ? e : new SQLTransientException(loss);
        }
    }

    @Override
    public boolean hasEarlyValues(TableName table) {
        Publication publication = session().publication();
        return decoder().inexact().areIn((int) publication.oid(table))
                || publication.members(table).stream().anyMatch(decoder().inexact()::areIn);
    }

    @Override
    public long commitMicros() {
        return decoder().commitMicros();
    }

    @Override
    public Map<String, ?> position() {
        Session open = session();
        return Map.of(
                SLOT, open.slot().name(),
                OWNER, (long) open.owner(),
                TIMELINE, open.timeline().text(),
                STANDBY, open.isStandby(),
                PUBLICATION, publicationVersion,
                LSN, decoder().lsn(),
                TAKEN, decoder().taken(),
                HIDDEN, decoder().hiddenCommits(),
                NEWEST, Math.max(readAtLsn, decoder().newestLsn()));
    }

    @Override
    public String positionText() {
        return LogSequenceNumber.valueOf(decoder().lsn()).asString();
    }

    @Override
    public void onReadingAhead(boolean hasEnded) throws SQLException {
        readAtLsn = hasEnded ? end(session().sql()) : Long.MAX_VALUE;
    }

    @Override
    public BooleanSupplier mark() throws SQLException {
        long end = end(session().sql());
        return () -> decoder().lsn() >= end;
    }

    /**
     * Queries see an asynchronous commit before it is flushed and sent. A commit of our own has the log flushed beyond that end.
     * A standby's end is what it has received, and tells nothing of the present while it receives nothing.
     */
    static long end(Queries sql) throws SQLException {
        String end = sql.value("""
                SELECT lsn - '0/0', CASE WHEN is_standby THEN NULL WHEN lsn > pg_current_wal_flush_lsn() THEN pg_current_xact_id() END
                FROM pg_is_in_recovery() is_standby, LATERAL (SELECT CASE WHEN NOT is_standby THEN pg_current_wal_insert_lsn()
                    WHEN EXISTS (SELECT 1 FROM pg_stat_wal_receiver) THEN GREATEST(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) END
                    OFFSET 0) present (lsn)""");
        if (end.isEmpty()) {
            throw new SQLTransientException("the standby is not connected to its primary");
        }
        return Long.parseLong(end);
    }

    @Override
    public Condition visibilityOfEvents() {
        return decoder().catalog()::seesAllCommits;
    }

    @Override
    public Condition visibility(TableName table) throws SQLException {
        return endOfWriters(session().sql(), session().publication().oid(table));
    }

    /**
     * A writer keeps its lock until its changes are visible. This includes those that it has made before the table was published.
     * A standby lacks the locks of writers, so it waits for all transactions.
     */
    static Condition endOfWriters(Queries sql, long oid) throws SQLException {
        if (sql.isStandby()) {
            String next = sql.value("SELECT pg_snapshot_xmax(pg_current_snapshot())");
            return () -> sql.holds("pg_snapshot_xmin(pg_current_snapshot()) >= CAST(? AS xid8)", next);
        }
        String query = """
                SELECT virtualtransaction FROM pg_locks
                WHERE mode IN ('RowExclusiveLock', 'AccessExclusiveLock') AND granted
                    AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
                    AND CAST(? AS oid) IN (SELECT relation UNION ALL SELECT pg_partition_ancestors(relation))""";
        List<String> writers = sql.column(query, oid);
        return () -> writers.isEmpty() || Collections.disjoint(writers, sql.column(query, oid));
    }

    @Override
    public long confirm(Map<String, ?> durable) throws SQLException {
        // The position of an earlier slot may still be the durable one.
        if (stream != null
                && durable.get(LSN) instanceof Number lsn
                && lsn.longValue() >= startLsn
                && lsn.longValue() <= decoder().lsn()
                && session().timeline().text().equals(durable.get(TIMELINE))) {
            stream.confirm(lsn.longValue());
        }
        if (options.failover()) {
            Failover.absentStandby(session().sql())
                    .ifPresentOrElse(
                            problem -> database.contact().onRetry(this, problem),
                            () -> database.contact().onSuccess(this));
        }
        return session().slot().retainedBytes(session().owner());
    }

    /** Returns whether a statement has failed for a table, a column or a type that is no longer as it was. */
    static boolean isOfAlteredTable(SQLException failure) {
        return String.valueOf(failure.getSQLState()).matches("(42|22|3F).*");
    }

    /** The orderly end of a stream would wait for the rest of its transaction. */
    @Override
    public void close() {
        database.contact().onSuccess(this);
        PGConnection waiting = creatingSlot;
        for (Connection connection : connections) {
            try {
                if (waiting != null && connection.equals(waiting)) {
                    waiting.cancelQuery();
                }
                connection.abort(Runnable::run);
            } catch (SQLException e) {
                LOG.debug("connection not closed: error={}", config.explain(e));
            }
        }
    }
}
