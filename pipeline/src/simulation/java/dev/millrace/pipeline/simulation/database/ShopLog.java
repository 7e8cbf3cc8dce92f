package dev.millrace.pipeline.simulation.database;

import dev.millrace.connector.jdbc.source.log.ChangeLog;
import dev.millrace.connector.jdbc.source.log.LogEvent;
import dev.millrace.connector.jdbc.source.log.LoggedTable;
import dev.millrace.connector.jdbc.source.log.Past;
import dev.millrace.connector.jdbc.source.log.TableVersion;
import dev.millrace.connector.jdbc.source.row.RowReader;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.pipeline.simulation.events.Moment;
import dev.millrace.pipeline.simulation.thread.Scheduler;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Struct;

/** One reader of the {@link Shop}'s log. Like PostgreSQL's, it tells an alteration without its statement. */
final class ShopLog implements ChangeLog {

    private static final String POSITION = "entry";

    private static final long SLOW_ENTRY_MS = 400;

    private final Shop shop;
    private final Map<String, LoggedTable> followed = new HashMap<>();
    private Connection connection;
    private Map<String, ?> stored;
    private int next;
    private int seenAlterations;

    ShopLog(Shop shop) {
        this.shop = shop;
    }

    @Override
    public void open(Map<String, ?> position) throws SQLException {
        connection = shop.server.connect();
        stored = position;
    }

    private void requireConnection() throws SQLException {
        if (!connection.isValid(0)) {
            throw new SQLException("The connection is broken", "08006");
        }
    }

    /** A question takes a moment. */
    private void ask() throws SQLException {
        Scheduler.latency();
        requireConnection();
    }

    @Override
    public Map<TableName, TableVersion> versions() throws SQLException {
        ask();
        return shop.tables().stream()
                .collect(Collectors.toMap(table -> TableName.in(null, table.name()), ShopTable::version));
    }

    @Override
    public boolean hasOnlyNewPartitions(TableName table, Predicate<String> isFormer) {
        return false;
    }

    @Override
    public boolean mayHaveNewVersions() {
        boolean hasNews = seenAlterations != shop.alterations;
        seenAlterations = shop.alterations;
        return hasNews;
    }

    @Override
    public void select(Set<TableName> tables) throws SQLException {
        ask();
    }

    @Override
    public String resume() throws SQLException {
        ask();
        next = Math.max(entryOf(stored), shop.confirmed);
        if (hasExpired()) {
            shop.server.events.count("source: the unread log is lost");
            return "the server has discarded the unread log";
        }
        return null;
    }

    private static int entryOf(Map<String, ?> position) {
        return position.get(POSITION) instanceof Number entry ? entry.intValue() : 0;
    }

    @Override
    public boolean hasExpired() {
        return next < shop.discarded;
    }

    @Override
    public List<String> begin() throws SQLException {
        ask();
        next = shop.entries.size();
        return shop.log() == Shop.Log.WITH_SNAPSHOTS ? List.of(shop.server.exportSnapshot()) : List.of();
    }

    @Override
    public void follow(Collection<LoggedTable> tables) {
        followed.clear();
        tables.forEach(table -> followed.put(table.name().table(), table));
    }

    @Override
    public void followPast(Past past) {
        throw new UnsupportedOperationException("not simulated");
    }

    @Override
    public LogEvent next(long waitMs) throws SQLException, InterruptedException {
        if (isWithinLargeTransaction() && Scheduler.time().oneIn(4)) {
            shop.server.events.reach(Moment.WITHIN_SOURCE_TRANSACTION);
        }
        // The rest of a transaction may still be on its way.
        boolean isLate = waitMs > 0 && Scheduler.time().oneIn(8);
        if (Scheduler.time().nowMs() < shop.slowUntilMs && next < shop.arrived) {
            Scheduler.awaitInterruptibly(() -> false, SLOW_ENTRY_MS, TimeUnit.MILLISECONDS);
        }
        Scheduler.awaitInterruptibly(
                () -> !isLate && next < shop.arrived, isLate ? Math.min(waitMs, 20) : waitMs, TimeUnit.MILLISECONDS);
        requireConnection();
        while (!isLate && next < shop.arrived) {
            Shop.Entry entry = shop.entries.get(next++);
            if (entry instanceof Shop.Commit commit) {
                return new LogEvent.Commit(commit.timeMs(), true);
            } else if (entry instanceof Shop.Altered) {
                return new LogEvent.Altered();
            } else if (entry instanceof Shop.Change change && followed.containsKey(change.table())) {
                return eventOf(change, followed.get(change.table()));
            }
        }
        return null;
    }

    private boolean isWithinLargeTransaction() {
        return next > 0
                && shop.entries.get(next - 1) instanceof Shop.Change last
                && last.bytes() == Workload.LARGE_CHANGE_BYTES;
    }

    private static LogEvent eventOf(Shop.Change change, LoggedTable table) throws SQLException {
        List<String> key = table.relation().primaryKey();
        boolean keepsKey = change.before() != null
                && change.after() != null
                && key.stream()
                        .allMatch(column -> change.before()
                                .get(column)
                                .equals(change.after().get(column)));
        return new LogEvent.Change(
                table.name(),
                change.before() == null || keepsKey ? null : read(change.before(), key, table.keys(), table),
                change.after() == null
                        ? null
                        : read(change.after(), table.relation().columnNames(), table.rows(), table),
                keepsKey,
                change.bytes(),
                false);
    }

    /** Gives a value the type that its column has by now. */
    private static Struct read(Map<String, Object> row, List<String> columns, RowReader reader, LoggedTable table)
            throws SQLException {
        return reader.read(columns.stream()
                .map(name -> row.get(name) instanceof Long whole
                                && table.relation().column(name, "").type().kind() == ColumnType.Kind.DECIMAL
                        ? BigDecimal.valueOf(whole)
                        : row.get(name))
                .toArray());
    }

    @Override
    public long commitMicros() {
        return shop.entries.stream()
                        .skip(next)
                        .flatMap(entry -> entry instanceof Shop.Commit commit ? Stream.of(commit) : Stream.empty())
                        .findFirst()
                        .orElseThrow()
                        .timeMs()
                * 1_000;
    }

    @Override
    public Map<String, ?> position() {
        return Map.of(POSITION, (long) next);
    }

    @Override
    public String positionText() {
        return Shop.textOf(next);
    }

    @Override
    public BooleanSupplier mark() throws SQLException {
        ask();
        int end = shop.entries.size();
        return () -> next >= end;
    }

    @Override
    public ChangeLog.Condition visibility(TableName table) {
        return () -> true;
    }

    @Override
    public ChangeLog.Condition visibilityOfEvents() {
        return () -> true;
    }

    @Override
    public String serverRun() {
        return "";
    }

    @Override
    public void requireSameServer(Connection other) {}

    @Override
    public long confirm(Map<String, ?> durable) throws SQLException {
        requireConnection();
        shop.confirmed = Math.max(shop.confirmed, entryOf(durable));
        return -1;
    }

    @Override
    public void close() {
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
