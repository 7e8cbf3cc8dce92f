package dev.millrace.connector.jdbc.sink.write;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.database.LongTransaction;
import dev.millrace.connector.jdbc.sink.offset.RowsToReplace;
import dev.millrace.connector.jdbc.sink.row.AlterationException;
import dev.millrace.connector.jdbc.sink.row.RowException;
import dev.millrace.connector.jdbc.sink.row.RowMaker;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.Tables;
import dev.millrace.connector.jdbc.sink.table.StagingTables;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.contract.TableSinkContext;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the old rows of a topic that a reload or a recompute has started again. {@link RowsToReplace} lists the old rows. If the new rows come in a step
 * that ends at a position, that step first deletes the old rows, so readers see either the old rows or the new ones. Otherwise the old rows are deleted in a
 * separate transaction, with a warning.
 *
 * <p>If the new rows need other columns or another key, and the table has only old rows, {@link StagingTables} rebuilds the table. Task's thread only.
 */
public final class Replacement {
    private final Database database;
    private final @Nullable RowsToReplace store;
    private final Tables tables;
    private final RowMaker rows;
    private final Transactions transactions;
    private final StagingTables stagingTables;
    private final AlteredSources altered;

    private Map<String, RowsToReplace.Header> toReplace = Map.of();

    /** The topics whose first new row the present step has met. If topics A and B share a table, a new row of A also adds B, if B has old rows there. */
    private final Set<String> seen = new HashSet<>();

    /** The topics whose old rows this step deletes. Such a topic is also in {@link #undeleted} until the present attempt has deleted its old rows. */
    private final Set<String> due = new HashSet<>();

    private final Set<String> undeleted = new HashSet<>();

    /**
     * By topic and table, the table's number of rows if all of them are to be replaced; empty if the table has other rows too. The rows are counted once,
     * before the step widens any column. A later count could be wrong, since {@link RowsToReplace#countIfAll} recognizes old rows by the hashes of their
     * values, and a wider type would change the hashes.
     */
    private final Map<List<Object>, OptionalLong> counts = new HashMap<>();

    /** For each staging table, the first record that goes to it. {@link #afterCommit} needs these records. */
    private final List<SinkRecord> firstRows = new ArrayList<>();

    /** @param store null if the sink has no table of offsets that can list rows to replace */
    Replacement(Database database, @Nullable RowsToReplace store, Tables tables, RowMaker rows, int batchSize) {
        this.database = database;
        this.store = store;
        this.tables = tables;
        this.rows = rows;
        this.stagingTables = tables.described().stagingTables();
        this.altered = new AlteredSources(database, tables);
        this.transactions = new Transactions(database, batchSize);
    }

    /**
     * Settles the last step's staging tables: they replace their tables if the step was committed, and are discarded otherwise. Then forgets that step, and
     * returns the topics that have rows to replace.
     */
    Set<String> reload() {
        if (store != null) {
            stagingTables.settle(table -> true);
            toReplace = store.read();
        }
        rows.forget();
        List.of(seen, due, undeleted, firstRows).forEach(Collection::clear);
        counts.clear();
        altered.forget();
        return toReplace.keySet();
    }

    /**
     * Cleans up after a step that was not committed: drops its staging tables, and forgets which old rows it was to delete and which tables it has adapted.
     * Does nothing unless {@link #isActive}.
     */
    public void discard() {
        if (isActive()) {
            reload();
        }
    }

    /**
     * Tells the worker which topics have rows to replace, so that it delivers the first new records of such a topic within one step. If the worker can't do
     * that, this method deletes the old rows at once.
     */
    public void prepare(TableSinkContext worker) {
        Set<String> topics = reload();
        if (!worker.replace(topics)) {
            topics.forEach(this::deleteAtOnce);
        }
    }

    public boolean hasRowsToReplace(String topic) {
        return toReplace.containsKey(topic);
    }

    /** Returns whether the present step does more than write its records: it replaces old rows, or adapts a table to a change of the table's source. */
    public boolean isActive() {
        return !due.isEmpty() || altered.isActive();
    }

    boolean follow(SinkRecord record, AlterationException alteration) {
        return altered.follow(alteration, record);
    }

    /** Returns whether {@link #absorbs} must see each record of a topic. */
    boolean mayAbsorb(String topic) {
        return !due.isEmpty() || altered.hasChangeOf(topic);
    }

    int followedChanges() {
        return altered.followed();
    }

    void onUnwritten(SinkRecord record) {
        altered.onUnwritten(record);
    }

    void beforeCommit(LongTransaction transaction) {
        if (!altered.areComplete()) {
            throw new GivenUpException("a changed table has not got all its rows again", true);
        }
        deleteDue(transaction, true);
        stagingTables.complete(transaction);
    }

    /**
     * Lets the committed step's staging tables replace their tables. It then calls {@link RowMaker#prepare} with the records in {@link #firstRows}, since that
     * call creates the index for a table's key.
     */
    void afterCommit() {
        List<SinkRecord> examples = List.copyOf(firstRows);
        reload();
        examples.forEach(rows::prepare);
    }

    void onAttempt(Set<String> completed) {
        if (!toReplace.isEmpty()) {
            completed.stream().filter(toReplace::containsKey).forEach(due::add);
            undeleted.addAll(due);
        }
    }

    /**
     * Returns whether to skip a record. In a topic that has rows to replace, the tombstones before the first new row are skipped. So are the records that
     * {@link AlteredSources} skips. At a topic's first new row, this method also marks the topic's old rows for deletion.
     */
    boolean absorbs(SinkRecord record, boolean isAtPosition) throws RowException {
        String topic = record.originalTopic();
        if (toReplace.isEmpty()
                || seen.contains(topic)
                || (tables.described().isBegun(topic) && !toReplace.containsKey(topic))) {
            return altered.absorbs(record);
        }
        if (record.value() == null && !TableDescription.isAllOf(record)) {
            return toReplace.containsKey(topic);
        }
        Catalog.Table table = tables.find(tables.of(record));
        if (table != null && due.contains(topic)) {
            chooseWay(record, table);
        }
        // Mark this topic's old rows for deletion, and also those of other topics in the same table, since they may
        // have the same keys as the new rows.
        Map.copyOf(toReplace).forEach((old, header) -> {
            if (old.equals(topic) || (table != null && header.tables().contains(table.name()))) {
                makeDue(old, isAtPosition);
            }
        });
        seen.add(topic);
        return altered.absorbs(record);
    }

    private void chooseWay(SinkRecord first, Catalog.Table table) throws RowException {
        String topic = first.originalTopic();
        boolean replacesAll = countIfAll(topic, table).isPresent();
        if (!tables.follows(table.name(), first) || rows.fits(first, table)) {
            return;
        }
        if (!replacesAll) {
            Code.TABLE_MISMATCH.warn(
                    "Table {} has data of others, so it keeps its key and its old columns, and gets new columns before their values.",
                    database.terms().of(table.name()));
        } else if (stagingTables.begin(table.name(), null)) {
            firstRows.add(first);
            rows.forget();
        } else {
            throw new GivenUpException("a foreign key refers to a table that changes", true);
        }
    }

    private void makeDue(String topic, boolean isAtPosition) {
        if (due.add(topic)) {
            undeleted.add(topic);
            if (isAtPosition && store().read().containsKey(topic)) {
                warnOfParts(topic);
            }
        }
        seen.add(topic);
        if (!isAtPosition) {
            deleteAtOnce(topic);
        }
    }

    private void deleteAtOnce(String topic) {
        try {
            if (store().read().containsKey(topic)) {
                warnOfParts(topic);
                LongTransaction transaction = database.begin();
                delete(topic, transaction, false);
                transaction.commit();
            }
        } finally {
            database.rollBack();
            reload();
        }
    }

    private static void warnOfParts(String topic) {
        Code.INCOMPLETE_TARGET.warn(
                "Table {} can't be replaced in one transaction, so it lacks rows until the sink has caught up.",
                Term.table(topic));
    }

    /**
     * Deletes the old rows of the topics in {@link #undeleted}. Before the end of the step, it handles just the topics in {@link #seen}, whose new rows are
     * about to be written. At the end of the step, it handles the remaining topics.
     */
    void deleteDue(LongTransaction transaction, boolean isEndOfStep) {
        for (String topic : undeleted.isEmpty() ? List.<String>of() : List.copyOf(undeleted)) {
            if (isEndOfStep || seen.contains(topic)) {
                undeleted.remove(topic);
                delete(topic, transaction, true);
            }
        }
    }

    private void delete(String topic, LongTransaction transaction, boolean mayRestart) {
        for (TableName name : header(topic).tables()) {
            Catalog.Table table = database.catalog().find(name);
            if (table == null || stagingTables.has(name)) {
                continue;
            }
            Optional<String> reasonToKeep = new ForeignValues(database, name).find(List.of());
            if (reasonToKeep.isPresent()) {
                Code.UNVERIFIED.warn(
                        "Old rows stay in {}, since {}: {} finds them.",
                        Term.table(topic).as(name.toString()),
                        reasonToKeep.get(),
                        Term.VERIFY);
            } else if (mayRestart && countIfAll(topic, table).isPresent()) {
                deleteAll(topic, table, transaction);
            } else {
                store().find(topic, header(topic), table, found -> deleteEach(found, transaction));
            }
        }
        transaction.start(handle -> store().forget(handle, topic), false).await();
    }

    private void deleteAll(String topic, Catalog.Table table, LongTransaction transaction) {
        var deleted = new AtomicLong();
        String sql = "DELETE FROM " + database.dialect().quote(table.name());
        transaction
                .start(handle -> database.runLong(handle, same -> deleted.set(same.execute(sql))), false)
                .await();
        if (deleted.get() != countIfAll(topic, table).orElseThrow()) {
            counts.put(List.of(topic, table.name()), OptionalLong.empty());
            throw new GivenUpException("others have just written to a table", false);
        }
    }

    private void deleteEach(List<SinkRow> found, LongTransaction transaction) {
        Transactions.Refusal refusal =
                transactions.run(handle -> {}, found, false, work -> transaction.start(work, true));
        if (refusal != null) {
            throw database.failed("table " + found.get(0).target().table() + " keeps its old rows: ", refusal.cause());
        }
    }

    private OptionalLong countIfAll(String topic, Catalog.Table table) {
        return counts.computeIfAbsent(
                List.of(topic, table.name()), absent -> store().countIfAll(topic, header(topic), table));
    }

    private RowsToReplace.Header header(String topic) {
        return Objects.requireNonNull(toReplace.get(topic));
    }

    private RowsToReplace store() {
        return Objects.requireNonNull(store, "no rows are retired without it");
    }
}
