package dev.millrace.pipeline.simulation.database;

import dev.millrace.connector.jdbc.source.log.ChangeLog;
import dev.millrace.pipeline.simulation.thread.Scheduler;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The source: its tables and rows, and the log of their changes. Each change goes to its {@link Server} too, for the mirror's queries. */
public final class Shop {

    /** The kinds of logs. */
    public enum Log {
        /** The mirror compares all tables. */
        NONE,
        /** As that of MySQL. */
        PLAIN,
        /** As that of PostgreSQL: a first load can read all tables at one of its positions. */
        WITH_SNAPSHOTS
    }

    /** An entry of the log. */
    sealed interface Entry {}

    /** A row is null before its insert and after its delete. */
    record Change(String table, Map<String, Object> before, Map<String, Object> after, long bytes) implements Entry {}

    record Altered() implements Entry {}

    record Commit(long timeMs) implements Entry {}

    private static Shop running;

    public final Server server;

    final List<Entry> entries = new ArrayList<>();

    /** The number of entries that a reader can have by now. */
    int arrived;

    /** The number of entries that the source has deleted. */
    int discarded;

    /** The number of entries that a reader has confirmed. Like PostgreSQL, the source skips them without a word. */
    int confirmed;

    int alterations;
    long slowUntilMs;

    private final Map<String, ShopTable> tables = new TreeMap<>();
    private final Map<String, NavigableMap<Long, Map<String, Object>>> rows = new TreeMap<>();
    private final Log log;
    private final long lagMs;
    private final Consumer<Shop> onCommit;
    private long changeBytes;

    /** @param lagMs the time by which the log's readers are behind the queries */
    public Shop(Server server, Log log, long lagMs, Consumer<Shop> onCommit) {
        this.lagMs = lagMs;
        this.server = server;
        this.log = log;
        this.onCommit = onCommit;
        running = this;
    }

    static Shop running() {
        return running;
    }

    public Log log() {
        return log;
    }

    /** Returns the end of the log, in the form of an LSN. */
    public String position() {
        return textOf(entries.size());
    }

    static String textOf(int entries) {
        return "0/%08X".formatted(entries);
    }

    /** Returns null without a log. */
    ChangeLog openLog() {
        return log == Log.NONE ? null : new ShopLog(this);
    }

    /** Lets the log's entries arrive more slowly than they are written, for a time. */
    public void slowDown(long durationMs) {
        slowUntilMs = Math.max(slowUntilMs, Scheduler.time().nowMs() + durationMs);
    }

    /** Keeps the mirror away for a time, after which the log has lost all entries so far. */
    public void goDownAndDiscardLog(long durationMs) {
        server.goDown(durationMs);
        Scheduler.time().after(durationMs, () -> discarded = entries.size());
    }

    public Collection<ShopTable> tables() {
        return tables.values();
    }

    public ShopTable table(String name) {
        return tables.get(name);
    }

    /** Returns the rows by their ids. */
    public NavigableMap<Long, Map<String, Object>> rows(String table) {
        return Collections.unmodifiableNavigableMap(rows.get(table));
    }

    /** The statements of a transaction, which takes no time. */
    interface Statements {
        void run() throws SQLException;
    }

    /** @param bytesPerChange the size that the log tells. The mirror passes a transaction of large rows on in parts */
    void transact(long bytesPerChange, Statements statements) throws SQLException {
        changeBytes = bytesPerChange;
        server.execute("BEGIN");
        statements.run();
        server.execute("COMMIT");
        entries.add(new Commit(Scheduler.time().nowMs()));
        int end = entries.size();
        Scheduler.time().after(lagMs, () -> arrived = Math.max(arrived, end));
        onCommit.accept(this);
    }

    /** Creates a table, or gives it another definition. */
    void define(ShopTable table) throws SQLException {
        ShopTable former = tables.put(table.name(), table);
        server.execute(table.createAs("next"));
        if (former != null) {
            String kept = String.join(", ", former.columns().keySet());
            server.execute("INSERT INTO next (" + kept + ") SELECT " + kept + " FROM " + table.name());
            server.execute("DROP TABLE " + table.name());
        }
        server.execute("ALTER TABLE next RENAME TO " + table.name());
        rows.putIfAbsent(table.name(), new TreeMap<>());
        alterations++;
        entries.add(new Altered());
    }

    /** Inserts a row, or changes some of its columns. */
    void put(String table, long id, Map<String, Object> values) throws SQLException {
        Map<String, Object> before = rows.get(table).get(id);
        Map<String, Object> after = new TreeMap<>(before == null ? Map.of("id", id) : before);
        after.putAll(values);
        server.execute("DELETE FROM " + table + " WHERE id = ?", id);
        server.execute(
                "INSERT INTO " + table + " (" + String.join(", ", after.keySet()) + ") VALUES (?"
                        + ", ?".repeat(after.size() - 1) + ")",
                after.values().toArray());
        rows.get(table).put(id, after);
        entries.add(new Change(table, before, after, changeBytes));
    }

    void delete(String table, long id) throws SQLException {
        server.execute("DELETE FROM " + table + " WHERE id = ?", id);
        entries.add(new Change(table, rows.get(table).remove(id), null, changeBytes));
    }
}
