package dev.millrace.connector.jdbc.sink.history;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.database.LongTransaction;
import dev.millrace.connector.jdbc.sink.offset.Partitions;
import dev.millrace.connector.jdbc.sink.row.RowException;
import dev.millrace.connector.jdbc.sink.row.RowRules;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.Tables;
import dev.millrace.connector.jdbc.sink.row.ValueStatements;
import dev.millrace.connector.jdbc.sink.table.SearchIndexes;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.connect.history.History;
import dev.millrace.rows.connect.history.Timeline;
import dev.millrace.rows.connect.history.VersionRecords;
import dev.millrace.rows.contract.TableSinkContext;
import dev.millrace.rows.contract.problem.Code;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.HandleConsumer;

/**
 * Writes a task's history tables, which keep each version of a row.
 *
 * <p>A table may already have versions when the sink begins to write a topic to it, for example from an earlier topic. If the topic's first step (transaction)
 * contains all rows that the source has, as {@link #prepare} requests, that step also <i>renews</i> the table: it ends each current version whose row is not
 * among the step's rows, since the source no longer has that row. Task's thread only, except for {@link #apply}.
 */
public final class Histories {
    private final Database database;
    private final RowRules rowRules;
    private final Tables tables;
    private final Partitions partitions;
    private final InstantSource clock;
    private final VersionRecords records;

    private final Map<TableName, Timeline.Times> times = new ConcurrentHashMap<>();
    /** For each table, the topic that first wrote to it in this task. A step of another topic must not write to the same table. */
    private final Map<TableName, String> owners = new HashMap<>();
    /** The history tables that this task has written, each with the key columns of its source. */
    private final Map<TableName, List<String>> keys = new HashMap<>();

    // These fields describe the present attempt at a step.
    private final Set<TableName> seen = new HashSet<>();
    private final List<Catalog.Table> renewed = new CopyOnWriteArrayList<>();
    private volatile long renewedAtMicros;
    private int begunRenewals;

    public Histories(Database database, RowRules rowRules, Tables tables, Partitions partitions, InstantSource clock) {
        this.database = database;
        this.rowRules = rowRules;
        this.tables = tables;
        this.partitions = partitions;
        this.clock = clock;
        this.records = new VersionRecords(clock);
    }

    public List<SinkRecord> versionsOf(Collection<SinkRecord> delivered) {
        return delivered.stream().map(records::of).toList();
    }

    /**
     * Requests a renewal (see the class comment) for each topic that already has a table, but no stored offset. The worker then waits until the topic has all
     * rows of its source, and delivers those rows in a single step. That step renews the table even if the topic has no records.
     */
    public void prepare(Set<String> topics, TableSinkContext worker) {
        worker.replace(topics.stream()
                .filter(topic -> !partitions.hasOffsetOf(topic)
                        && !tables.described().tablesOf(topic, true).isEmpty())
                .collect(Collectors.toSet()));
    }

    /**
     * Begins an attempt at a step, and starts to renew (see the class comment) the tables that this connector has written for the topics in {@code completed}.
     *
     * <p>A table that only other connectors have written is not renewed here, since this connector might write the topic to a different table, in another
     * schema. If a record does go to the other connectors' table, {@link #onRecord} renews that table.
     *
     * @param completed the topics from {@link #prepare} for which this step delivers all rows of the source
     */
    public void onAttempt(Set<String> completed) {
        completed.forEach(topic -> tables.described().tablesOf(topic, false).forEach(this::renew));
    }

    private void renew(Catalog.Table table) {
        if (!rulesOf(table).renews() && database.catalog().hasRow(table.name(), "1 = 1")) {
            renewedAtMicros = renews() ? renewedAtMicros : nowMicros();
            renewed.add(table);
        }
    }

    public void onDescription(SinkRecord description, boolean isAtPosition) throws RowException {
        try {
            Optional.ofNullable(tables.find(tables.of(TableDescription.blankRow(description))))
                    .ifPresent(table -> onRecord(description, table, isAtPosition));
        } catch (ValueException e) {
            throw new RowException("the record " + e.reason());
        }
    }

    /**
     * Registers a record before its row is sent to the database. A table's first record in a step starts to renew that table (see the class comment), if the
     * sink has no stored offset for the topic and the table has rows.
     *
     * @param isAtPosition whether the step ends at a position, that is, at a state that the source really had. If not, the record starts no renewal
     */
    public void onRecord(SinkRecord record, Catalog.Table table, boolean isAtPosition) {
        String topic = record.originalTopic();

        if (isAtPosition) {
            String owner = owners.computeIfAbsent(table.name(), first -> topic);
            if (!owner.equals(topic)) {
                throw Code.TABLE_MISMATCH.error(
                        "table {} has the history of topic {}; give each topic a table of its own",
                        table.name(),
                        owner);
            }
            if (seen.add(table.name()) && !partitions.hasOffsetOf(topic)) {
                renew(table);
            }
        }
        times.put(table.name(), VersionRecords.timesOf(record));
        keys.put(table.name(), records.keyColumnsOf(topic));
    }

    private Timeline.Rules rulesOf(Catalog.Table table) {
        boolean renews = renewed.stream().anyMatch(each -> each.name().equals(table.name()));
        return new Timeline.Rules(
                times.getOrDefault(table.name(), Timeline.Times.OF_RECORDS),
                renews,
                renews ? renewedAtMicros : nowMicros());
    }

    private long nowMicros() {
        return TimeUnit.MILLISECONDS.toMicros(clock.millis());
    }

    /** Turns changes of source rows into the writes and deletes of versions. It reads the stored versions, so it runs in the rows' transaction. */
    public List<SinkRow> apply(ValueStatements statements, List<SinkRow> changes) throws SQLException {
        List<SinkRow> sent = new ArrayList<>();
        for (List<SinkRow> rows : changes.stream()
                .collect(Collectors.groupingBy(row -> row.target().table()))
                .values()) {
            Catalog.Table table = rows.get(0).target().definition();
            sent.addAll(new HistoryTable(table, statements, rowRules).apply(rows, rulesOf(table)));
        }
        return sent;
    }

    /** Returns whether the present step renews a table, that is, ends the current versions whose rows the step does not contain. */
    public boolean renews() {
        return !renewed.isEmpty();
    }

    public void beforeRows(LongTransaction transaction) {
        while (begunRenewals < renewed.size()) {
            Catalog.Table table = renewed.get(begunRenewals++);
            run(transaction, handle -> statementsFor(table, handle).beginRenewal());
        }
    }

    public void beforeCommit(LongTransaction transaction) {
        renewed.forEach(
                table -> run(transaction, handle -> statementsFor(table, handle).endRenewal(renewedAtMicros)));
    }

    private HistoryTable statementsFor(Catalog.Table table, Handle handle) {
        return new HistoryTable(table, new ValueStatements(handle.getConnection(), database.dialect()), rowRules);
    }

    private void run(LongTransaction transaction, HandleConsumer<SQLException> work) {
        transaction.start(handle -> database.runLong(handle, work), false).await();
    }

    /** Ends an attempt at a step, whatever its outcome. */
    public void endStep() {
        renewed.clear();
        seen.clear();
        begunRenewals = 0;
    }

    /**
     * Adds up to two indexes to each history table that this task has written. The index on the key's hash and the version's end serves the sink's own lookups.
     * The index on the source's key columns serves the table's readers. Call it outside a step.
     */
    public void addIndexes() {
        SearchIndexes indexes = tables.described().searchIndexes();
        keys.forEach((table, key) -> {
            indexes.require(table, List.of(History.KEY_HASH, History.TO));
            indexes.require(table, key);
        });
    }
}
