package dev.millrace.connector.jdbc.mysql.log;

import static java.util.Objects.requireNonNull;

import com.github.shyiko.mysql.binlog.GtidSet;
import dev.millrace.connector.jdbc.database.ConnectionConfig;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.source.log.ChangeLog;
import dev.millrace.connector.jdbc.source.log.LogEvent;
import dev.millrace.connector.jdbc.source.log.LoggedTable;
import dev.millrace.connector.jdbc.source.log.NoLogException;
import dev.millrace.connector.jdbc.source.log.Past;
import dev.millrace.connector.jdbc.source.log.TableVersion;
import dev.millrace.connector.jdbc.source.query.Session;
import dev.millrace.connector.jdbc.sql.TableName;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The binary log of MySQL or MariaDB. Decides where the reading starts. The server keeps nothing for it. */
public final class MySqlLog implements ChangeLog {

    private static final Logger LOG = LoggerFactory.getLogger(MySqlLog.class);
    private static final long COMMIT_POLL_MS = 10;

    private final ConnectionConfig config;
    private final Session session;
    private final String name;
    private volatile boolean isClosed;
    private Map<String, ?> stored = Map.of();
    private @Nullable Layouts layouts;
    private @Nullable Reading reading;
    private volatile @Nullable EventStream stream;

    private record Reading(Position position, FollowedTables tables, PastTables past, Transactions transactions) {}

    public MySqlLog(ConnectionConfig config, Session session, String name) {
        this.config = config;
        this.session = session;
        this.name = name;
    }

    @Override
    public void open(Map<String, ?> stored) throws SQLException, NoLogException {
        if (!session.database()
                .call(handle -> handle.getConnection().getClass().getName())
                .startsWith("org.mariadb.")) {
            throw new NoLogException("the binary log needs MariaDB's driver; remove MySQL's from the plugin's folder");
        }
        this.stored = stored;
        Server server = new Server(session);
        layouts = new Layouts(server);
        try {
            String unfit = server.unfitSetting();
            if (unfit != null) {
                throw new NoLogException(unfit);
            }
            createdMs(server.end().file());
        } catch (SQLException | JdbiException e) {
            SQLException cause = Database.cause(e);
            if (cause == null
                    || cause.getErrorCode() <= 0
                    || cause.getErrorCode() == DumpConnection.UNREADABLE
                    || config.dialect().kindOf(cause).isTransient()) {
                throw e;
            }
            if (!Server.isDenied(e)) {
                throw new NoLogException("the server does not send its binary log (" + config.explain(cause)
                        + "); connect to it without a proxy");
            }
            throw new NoLogException(
                    "the user may not read the binary log; run GRANT REPLICATION SLAVE, REPLICATION CLIENT ON *.* TO "
                            + server.account() + ";");
        }
    }

    @Override
    public Map<TableName, TableVersion> versions() {
        return layouts().versions();
    }

    @Override
    public boolean hasOnlyNewPartitions(TableName table, Predicate<String> isFormer) {
        return layouts().hasOnlyNewPartitions(table, isFormer);
    }

    @Override
    public void select(Set<TableName> tables) {
        layouts().select(tables);
    }

    @Override
    public @Nullable String resume() throws SQLException {
        if (!(stored.get("server") instanceof String last) || last.contains("/") != server().isMariaDb()) {
            return "no position in this server's binary log is stored";
        }
        Position position = new Position(server(), stored);
        boolean isSame = last.equals(server().identity());
        String gap = isSame ? gapInFiles(position) : gapAfterFailover(position);
        gap = gap == null ? gapInGtids(position) : gap;
        if (gap != null) {
            return gap;
        }
        try {
            if (isSame
                    && !server().syncsCommits()
                    && position.createdMs <= server().startedMs()
                    && hasCrashedBehind(position.read)) {
                return "the server has crashed, and its sync_binlog or innodb_flush_log_at_trx_commit is not 1";
            }
            start(isSame ? position : placed(position, server().end()));
            return null;
        } catch (SQLException e) {
            if (e.getErrorCode() != DumpConnection.UNREADABLE) {
                throw e;
            }
            LOG.info("The server refuses the position in its binary log: error={}", config.explain(e));
            return "the binary log lacks the last position";
        }
    }

    @Override
    public boolean hasExpired() {
        return server().identity().equals(stored.get("server"))
                && server().size(new Position(server(), stored).read.file()) < 0;
    }

    /** A server that was reset or restored uses its GTIDs again, so only its files can tell. */
    private @Nullable String gapInFiles(Position position) throws SQLException {
        String file = position.read.file();
        long size = server().size(file);
        if (size < 0) {
            return "the binary log " + file + " has been purged";
        }
        if (size < position.read.offset() || createdMs(file) != position.createdMs) {
            return "the binary log has been reset, or the server restored";
        }
        return position.gtids == null && position.start >= 1L << 32
                ? "the binary log " + file + " is too large to resume in"
                : null;
    }

    /** A file ends with a stop or a rotation, unless the server has crashed. A rotation without a time announces each file. */
    private boolean hasCrashedBehind(Place place) throws SQLException {
        String last = server().end().file();
        try (DumpConnection dump = new DumpConnection(config)) {
            dump.request(server(), place, null);
            boolean hasEnded = true;
            while (true) {
                requireOpen();
                Event event = dump.read();
                if (event.type() != Event.ROTATE || event.timeMs() != 0) {
                    hasEnded |= event.type() == Event.STOP || event.type() == Event.ROTATE;
                } else if (!hasEnded || event.nextPlace().file().equals(last)) {
                    return !hasEnded;
                } else {
                    hasEnded = false;
                }
            }
        }
    }

    private void requireOpen() throws SQLException {
        if (isClosed) {
            throw new SQLRecoverableException("the binary log is closed");
        }
    }

    private @Nullable String gapAfterFailover(Position position) {
        boolean continues = position.gtids != null
                && !position.gtids.toString().isEmpty()
                && position.row == 0
                && server().logsReplicatedChanges();
        return continues ? null : "another server has taken over";
    }

    private @Nullable String gapInGtids(Position position) {
        GtidSet gtids = position.gtids;
        if (server().hasGtids() != (gtids != null)) {
            return "gtid_mode has changed";
        }
        if (gtids == null) {
            return null;
        }
        GtidSet executed = server().executed();
        return gtids.isContainedWithin(executed)
                        && server().parse(position.seen).isContainedWithin(executed)
                ? null
                : "the server lacks transactions that have been read";
    }

    @Override
    public List<String> begin() throws SQLException {
        Server server = server();
        Map<String, Object> first = new HashMap<>(Map.of("layouts", layouts().digests()));
        if (server.hasGtids()) {
            first.put("gtids", server.last());
        }
        Place end = server.end();
        if (server.isMariaDb() || !server.hasGtids()) {
            waitUntil(server.visibility(end));
        }
        start(placed(new Position(server, first), end));
        return List.of();
    }

    private void waitUntil(BooleanSupplier condition) throws SQLException {
        try {
            while (!condition.getAsBoolean()) {
                requireOpen();
                Thread.sleep(COMMIT_POLL_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLRecoverableException("stopped while waiting for a commit", e);
        }
    }

    private Position placed(Position position, Place place) throws SQLException {
        position.server = server().identity();
        position.read = place;
        position.start = position.gtids == null ? place.offset() : 0;
        position.createdMs = createdMs(place.file());
        return position;
    }

    private long createdMs(String file) throws SQLException {
        try (DumpConnection dump = new DumpConnection(config)) {
            dump.request(server(), new Place(file, Place.FIRST_OFFSET), null);
            Event event = dump.read();
            while (event.type() != Event.FORMAT) {
                event = dump.read();
            }
            return event.timeMs();
        }
    }

    private void start(Position position) throws SQLException {
        closeStream();
        EventStream events = new EventStream(new DumpConnection(config), name);
        stream = events;
        if (isClosed) {
            closeStream();
        }
        // MariaDB's search for a GTID passes over transactions if a replayed log has brought lower numbers.
        boolean usesPlace =
                position.gtids == null || (server().isMariaDb() && position.start > 0 && position.start < 1L << 32);
        events.start(
                server(),
                new Place(position.read.file(), usesPlace ? position.start : Place.FIRST_OFFSET),
                usesPlace ? null : position.gtids);
        var past = new PastTables(layouts(), position, new UnreadStatements(config, server(), () -> isClosed));
        FollowedTables tables = new FollowedTables(layouts(), position, past);
        reading = new Reading(position, tables, past, new Transactions(events, position, tables));
    }

    @Override
    public void follow(Collection<LoggedTable> tables) {
        reading().tables().follow(tables);
    }

    @Override
    public void followPast(Past past) {
        reading().past().followPast(past);
    }

    @Override
    public @Nullable LogEvent next(long waitMs) throws SQLException, InterruptedException {
        try {
            LogEvent event = reading().transactions().next(waitMs);
            if (event instanceof LogEvent.Altered && reading().past().feedsHistory()) {
                // The log has a statement a moment before the catalog shows it, and the next rows need its columns.
                waitUntil(passedAreVisible());
            }
            return event;
        } catch (IOException e) {
            throw new SQLException("the binary log can't be read: " + e, e);
        }
    }

    @Override
    public long commitMicros() {
        return reading().transactions().commitMicros();
    }

    @Override
    public Map<String, ?> position() {
        return reading().position().stored();
    }

    @Override
    public String positionText() {
        GtidSet gtids = reading().position().gtids;
        Place place = reading().transactions().reached();
        return gtids == null ? place.file() + ":" + place.offset() : gtids.toString();
    }

    @Override
    public BooleanSupplier mark() throws SQLException {
        Place end = look();
        return () -> !reading().transactions().reached().isBefore(end);
    }

    @Override
    public ChangeLog.Condition visibility(TableName table) {
        return passedAreVisible()::getAsBoolean;
    }

    @Override
    public String serverRun() {
        return server().identity();
    }

    @Override
    public void requireSameServer(Connection connection) throws SQLException {
        server().requireSame(connection);
    }

    @Override
    public ChangeLog.Condition visibilityOfEvents() {
        return passedAreVisible()::getAsBoolean;
    }

    private BooleanSupplier passedAreVisible() {
        GtidSet gtids = reading().position().gtids;
        if (gtids == null || server().isMariaDb()) {
            return server().visibility(server().end());
        }
        GtidSet passed = new GtidSet(gtids.toString());
        reading().transactions().addOpenTo(passed);
        return () -> passed.isContainedWithin(server().executed());
    }

    @Override
    public long confirm(Map<String, ?> durable) throws SQLException {
        requireNonNull(stream).check();
        look();
        return -1;
    }

    /** Notes the transactions that queries can see, and returns the end of the log. */
    private Place look() throws SQLException {
        Position position = reading().position();
        Place end = server().end();
        if (end.isBefore(position.read)) {
            throw new SQLRecoverableException("the binary log has been reset");
        }
        if (position.gtids != null) {
            position.seen = server().last();
        }
        return end;
    }

    @Override
    public void close() {
        isClosed = true;
        closeStream();
    }

    private void closeStream() {
        EventStream open = stream;
        if (open != null) {
            open.close();
        }
    }

    private Layouts layouts() {
        return requireNonNull(layouts);
    }

    private Server server() {
        return layouts().server();
    }

    private Reading reading() {
        return requireNonNull(reading);
    }
}
