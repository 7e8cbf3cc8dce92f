package dev.millrace.connector.jdbc.sink;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.dialect.FailureKind;
import dev.millrace.connector.jdbc.sink.Transactions.Refusal;
import dev.millrace.connector.jdbc.sink.row.AlterationException;
import dev.millrace.connector.jdbc.sink.row.KeylessRows;
import dev.millrace.connector.jdbc.sink.row.RekeyedTables;
import dev.millrace.connector.jdbc.sink.row.RowBlock;
import dev.millrace.connector.jdbc.sink.row.RowException;
import dev.millrace.connector.jdbc.sink.row.RowMaker;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.Tables;
import dev.millrace.connector.jdbc.sink.waiting.ForeignKeys;
import dev.millrace.connector.jdbc.sink.waiting.WaitingRows;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.ResultKey;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.contract.batch.ColumnarSinkRecords;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jdbi.v3.core.HandleConsumer;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes batches, each in one transaction with its offsets. A batch with a refused row is halved until the row is found; the
 * records before and after it are written in order. A batch that a foreign key refuses joins the {@link WaitingRows}.
 *
 * <p>A batch with a mirror's changes has whole transactions of the source, and one with deletes by row id has whole commits of the
 * query. The refused row of such a batch is found without any commit.
 */
final class SinkWriter {

    /** A record and its row. A record without a row has failed, defines a table or deletes nothing, and only moves the offset. */
    record Item(SinkRecord record, @Nullable SinkRow row) {}

    /** The tables have changed since the rows were made. */
    static final class TablesChangedException extends RuntimeException {
        private TablesChangedException() {
            super("a table was changed", null, false, false);
        }
    }

    /** The first rows of a batch wait, and the others may have no room. */
    private static final class CrowdedException extends RuntimeException {
        private CrowdedException() {
            super("many rows wait", null, false, false);
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(SinkWriter.class);
    private static final int MOVED_MAX = 3;

    /** Each search writes the batch many times. One with more refused rows goes in parts. */
    private static final int SEARCHES_MAX = 10;

    private final Database database;
    private final Tables tables;
    private final RowMaker rows;
    private final Transactions transactions;
    private final Partitions partitions;
    private final WaitingRows waiting;
    private final BadRecords badRecords;
    private final NetChanges net;
    private final CascadeGuard cascades;
    private final RekeyedTables rekeyed;
    private final Replacement replacement;
    private final WaitingRetries retries;
    private final @Nullable Histories histories;

    private boolean tablesChecked;
    private boolean waitingRowsAreStale;
    private int written;

    /** The topic whose table could not be found, created or altered. */
    private @Nullable String failedTopic;

    SinkWriter(
            Database database,
            JdbcSinkConfig config,
            Tables tables,
            Partitions partitions,
            WaitingRows waiting,
            BadRecords badRecords) {
        this.database = database;
        this.tables = tables;
        this.rows = new RowMaker(config.rowRules(), tables, config.dialect().types());
        this.histories = config.keepsHistory()
                ? new Histories(database, config.rowRules(), tables, partitions, InstantSource.system())
                : null;
        this.transactions = new Transactions(database, config.batchSize(), histories);
        this.partitions = partitions;
        this.waiting = waiting;
        this.badRecords = badRecords;
        this.replacement = new Replacement(database, partitions.retiredRows(), tables, rows, config.batchSize());
        this.rekeyed = new RekeyedTables(tables);
        this.net = new NetChanges(new ForeignKeys(database));
        this.cascades = new CascadeGuard(database, net, badRecords, config);
        this.retries = new WaitingRetries(this, database, rows, transactions, partitions, badRecords);
    }

    /**
     * Writes records, and returns when all are durable, waiting, or reported as failed.
     *
     * @throws JdbiException when the database failed; some records may have been written
     * @throws ConnectException in one line, for a record that can't be written; those before it are written, unless they are a mirror's
     */
    void write(Collection<SinkRecord> records) {
        tablesChecked = false;
        int moved = 0;

        List<SinkRecord> left = List.copyOf(records);
        while (!left.isEmpty()) {
            List<SinkRecord> fresh = partitions.fresh(left, waiting.full());
            written = 0;
            try {
                writeInOrder(fresh);
            } catch (TablesChangedException e) {
                LOG.info("a table has changed and is read again");
                forget();
            } catch (CrowdedException e) {
                LOG.debug("rows left in their topics for lack of memory");
            } catch (SinkOffsets.MovedException e) {
                if (++moved == MOVED_MAX) {
                    throw new ConnectException(
                            e.getMessage() + "; is a connector of the same name running elsewhere?", e);
                }
                partitions.reload();
            }
            left = fresh.subList(written, fresh.size());
        }
        rows.expect(List.of());
        badRecords.endBatch();
    }

    /** Returns records with their rows; null if one fails, which {@link #write} then handles. */
    @Nullable
    Chunk chunkOf(List<SinkRecord> records) {
        List<Item> made = new ArrayList<>();
        rows.expect(records);
        try {
            for (SinkRecord record : records) {
                if (replacement.absorbs(record, false) || rekeyed.absorbs(record) || rows.deletesNothing(record)) {
                    return null;
                }
                made.add(new Item(record, make(record, false)));
                Chunk block = made.size() == 1 ? blockOf(records, record) : null;
                if (block != null) {
                    return block;
                }
            }
            return Chunk.of(made);
        } catch (RowException | AlterationException | ConnectException | JdbiException e) {
            return null;
        } finally {
            rows.expect(List.of());
        }
    }

    /**
     * Converts columnar records all at once. Returns null if that is not possible.
     *
     * @param first the first record, which has made a row, and so has prepared the table for all
     */
    @Nullable
    Chunk blockOf(List<SinkRecord> records, SinkRecord first) {
        if (!(records instanceof ColumnarSinkRecords columns)) {
            return null;
        }
        try {
            RowBlock block = rows.makeAll(columns, first);
            return block == null ? null : Chunk.of(columns, block);
        } catch (RowException reportedWithItsRecord) {
            return null;
        }
    }

    /**
     * Starts the transaction that writes rows and moves the marks past their records. The supplier waits for it and tells whether
     * it was committed, or throws for an outage.
     */
    BooleanSupplier start(Chunk chunk) {
        Partitions.Move move = partitions.movePast(chunk);
        BooleanSupplier transaction =
                transactions.start(move.storeWith(chunk::addKeysTo), chunk.rows(net), database::startTransaction);
        return () -> {
            boolean committed = transaction.getAsBoolean();
            if (committed) {
                move.committed();
            }
            return committed;
        };
    }

    /**
     * Returns the items of a step's records, and prepares their tables.
     *
     * @param onBad takes each record that makes no row
     */
    List<Item> itemsOf(List<SinkRecord> records, BiConsumer<SinkRecord, RowException> onBad) {
        List<Item> items = new ArrayList<>(records.size());
        tablesChecked = false;
        rows.expect(records);
        for (SinkRecord record : records) {
            try {
                items.add(itemOfStep(record));
            } catch (RowException e) {
                checkTables();
                growFor(record);
                if (!e.isOfValue() || !KeylessRows.isDelete(record)) {
                    onBad.accept(record, e);
                }
                items.add(new Item(record, null));
            } catch (ConnectException e) {
                checkTables();
                throw aboutTable(e, record);
            } catch (JdbiException e) {
                failedTopic = record.originalTopic();
                throw e;
            }
        }
        rows.expect(List.of());
        return items;
    }

    private static ConnectException aboutTable(ConnectException e, SinkRecord record) {
        return Problem.from(e).about(Term.table(record.originalTopic())).toException(e.getCause());
    }

    /** Returns the parts with which steps are written. */
    StepWriter.Parts parts() {
        return new StepWriter.Parts(this, database, transactions, net, partitions, badRecords, cascades);
    }

    /** Writes the waiting rows that can be written by now, and sets those aside that can't wait on. */
    void retryWaiting() {
        try {
            if (waitingRowsAreStale) {
                waiting.remake(retries);
                waitingRowsAreStale = false;
            }
            waiting.retry(retries);
            badRecords.endBatch();
        } catch (TablesChangedException e) {
            forget();
        } catch (SinkOffsets.MovedException e) {
            partitions.reload();
        }
    }

    Replacement replacement() {
        return replacement;
    }

    /** Returns null unless the sink keeps a history. */
    @Nullable
    Histories histories() {
        return histories;
    }

    void onOpened() {
        rekeyed.forget();
    }

    /** Forgets the known tables. */
    void forget() {
        rows.forget();
        net.forget();
        waitingRowsAreStale = true;
    }

    /** See {@link RowStatements#takeIgnoredRows}. */
    boolean takeIgnoredRows(TableName table) {
        return transactions.takeIgnoredRows(table);
    }

    /** See {@link Transactions#takeFailedTable}. */
    Text takeFailedTable() {
        Text table = transactions.takeFailedTable();
        String topic = failedTopic;
        failedTopic = null;
        return topic == null ? table : Text.of(Term.table(topic).as(""));
    }

    /** Moves the records that come after an alteration to the end of the list, where they are left unwritten. */
    private void writeInOrder(List<SinkRecord> records) {
        List<Item> items = new ArrayList<>(records.size());
        boolean whole = records.stream().anyMatch(record -> tables.isMirrored(record) || isMirroredDelete(record));
        rows.expect(records);
        Map<TopicPartition, Long> alteredFrom = new HashMap<>();
        Predicate<SinkRecord> isLater = record ->
                record.originalKafkaOffset() >= alteredFrom.getOrDefault(Progress.partition(record), Long.MAX_VALUE);
        AlterationException alteration = null;
        for (SinkRecord record : records) {
            try {
                if (alteration == null || !isLater.test(record)) {
                    items.add(item(record, false));
                }
            } catch (AlterationException e) {
                alteredFrom.put(Progress.partition(record), record.originalKafkaOffset());
                alteration = alteration == null ? e : alteration;
            } catch (RowException e) {
                checkTables();
                growFor(record);
                if (badRecords.failTheTask() && !whole) {
                    writeHalving(items);
                }
                if (!e.isOfValue() || !isMirroredDelete(record)) {
                    badRecords.refuse(record, e, e);
                }
                items.add(new Item(record, null));
            } catch (ConnectException e) {
                checkTables();
                if (!whole) {
                    writeHalving(items);
                }
                throw aboutTable(e, record);
            } catch (JdbiException e) {
                failedTopic = record.originalTopic();
                throw e;
            }
        }
        if (alteration != null) {
            records.sort(Comparator.comparing(isLater::test));
        }
        if (whole) {
            cascades.checkPart(
                    items.stream().map(Item::row).filter(Objects::nonNull).toList());
        }
        if (!whole || !waiting.isEmpty() || !writeWhole(items)) {
            writeHalving(items);
        }
        if (alteration != null) {
            alteration.alter();
            throw new TablesChangedException();
        }
    }

    /** Returns false if the rows need their own order, or must wait for others. */
    @SuppressWarnings("ReferenceEquality") // Each item has its own values.
    private boolean writeWhole(List<Item> items) {
        Partitions.Move move = partitions.move(items.stream().map(Item::record).toList(), List.of());
        boolean defers = net.hasDeferrableKeys();
        for (int search = 0; search < SEARCHES_MAX; search++) {
            List<SinkRow> changes = net.of(
                    items.stream().map(Item::row).filter(Objects::nonNull).toList());
            Refusal refusal = attempt(store(move, items), changes, defers);
            if (refusal == null) {
                move.committed();
                written += items.size();
                return true;
            }
            checkTables();
            Map.Entry<SinkRow, Refusal> first =
                    refusal.byForeignKey() ? null : transactions.firstRefused(changes, defers);
            if (first == null || first.getValue().byForeignKey()) {
                net.forget();
                return false;
            }
            SinkRow row = first.getKey();
            if (first.getValue().kind() == FailureKind.DUPLICATE_KEY) {
                suspendFor(row, first.getValue());
                return false;
            }
            Item bad = items.stream()
                    .filter(item -> item.row() != null && item.row().values() == row.values())
                    .findFirst()
                    .orElseThrow();
            refuse(bad.record(), row, first.getValue());
            items.replaceAll(item -> item == bad ? new Item(bad.record(), null) : item);
        }
        return false;
    }

    private Item itemOfStep(SinkRecord record) throws RowException {
        try {
            return item(record, true);
        } catch (AlterationException e) {
            if (database.createsTablesInTransaction()) {
                throw new StepWriter.GivenUpException("a table changes that may not outlast this attempt", false);
            }
            boolean staysWhole = replacement.follow(e, record);
            forget();
            throw staysWhole
                    ? new TablesChangedException()
                    : new StepWriter.GivenUpException("a table must be altered", true);
        }
    }

    private Item item(SinkRecord record, boolean isOfStep) throws RowException {
        if (replacement.absorbs(record, isOfStep)) {
            return new Item(record, null);
        }
        if (TableDescription.isAllOf(record)) {
            rows.define(record);
            if (histories != null) {
                histories.onDescription(record, isOfStep);
            }
            return new Item(record, null);
        }
        return new Item(record, rekeyed.absorbs(record) || rows.deletesNothing(record) ? null : make(record, isOfStep));
    }

    private SinkRow make(SinkRecord record, boolean isOfStep) throws RowException {
        SinkRow row = rows.make(record);
        if (histories != null) {
            histories.onRecord(record, row.target().definition(), isOfStep);
        }
        if (isOfStep || tables.isMirrored(record) || ResultKey.isKeyOf(record)) {
            net.addMirrored(row.target().table());
        }
        return row;
    }

    /** Checks once per batch whether a failure comes from an outdated table definition. */
    void checkTables() {
        if (!tablesChecked) {
            tablesChecked = true;
            if (tables.haveChanged()) {
                throw new TablesChangedException();
            }
        }
    }

    boolean haveTablesChanged() {
        return tables.haveChanged();
    }

    private void growFor(SinkRecord record) {
        if (rows.grow(record)) {
            throw new TablesChangedException();
        }
    }

    void suspendFor(SinkRow row, Refusal refusal) {
        if (refusal.kind().isOfConstraint()
                && tables.described().suspendConstraints(row.target().table())) {
            throw new TablesChangedException();
        }
    }

    private void writeHalving(List<Item> items) {
        Refusal refusal = items.isEmpty() ? null : commit(items, false);
        if (refusal == null) {
            return;
        }
        if (refusal.byForeignKey()) {
            letWait(items);
            return;
        }
        checkTables();
        if (items.size() == 1) {
            Item item = items.get(0);
            refuse(item.record(), Objects.requireNonNull(item.row()), refusal);
            commit(List.of(new Item(item.record(), null)), false);
            return;
        }
        writeHalving(items.subList(0, items.size() / 2));
        writeHalving(items.subList(items.size() / 2, items.size()));
    }

    private void letWait(List<Item> items) {
        long roomBytes = waiting.bytesPerPartitionMax();
        int count = 0;
        while (count < items.size() && roomBytes >= 0) {
            SinkRow row = items.get(count++).row();
            roomBytes -= row == null ? 0 : row.heapBytes();
        }
        commit(items.subList(0, count), true);
        if (count < items.size()) {
            throw new CrowdedException();
        }
    }

    /** Writes the rows that need not wait, and moves the offsets past all of them. */
    private @Nullable Refusal commit(List<Item> items, boolean allWait) {
        List<SinkRow> now = new ArrayList<>(items.size());
        List<SinkRecord> done = new ArrayList<>(items.size());
        List<Item> later = new ArrayList<>();
        boolean anyWaits = !waiting.isEmpty();
        waiting.whileUnchanged(() -> {
            for (Item item : items) {
                SinkRow row = item.row();
                if (row == null) {
                    done.add(item.record());
                } else if (allWait || (anyWaits && waiting.hasChangeOf(Progress.partition(item.record()), row))) {
                    later.add(item);
                } else {
                    done.add(item.record());
                    now.add(row);
                }
            }
        });
        Partitions.Move move =
                partitions.move(done, later.stream().map(Item::record).toList());
        Refusal refusal = attempt(store(move, items), now, false);
        if (refusal == null) {
            move.committed();
            later.forEach(item ->
                    waiting.add(Progress.partition(item.record()), item.record(), Objects.requireNonNull(item.row())));
            written += items.size();
        }
        return refusal;
    }

    static HandleConsumer<SQLException> store(Partitions.Move move, List<Item> items) {
        return move.storeWith(keys -> keys.add(items));
    }

    @Nullable
    Refusal attempt(HandleConsumer<SQLException> offsets, List<SinkRow> changes, boolean defers) {
        try {
            return transactions.write(offsets, changes, defers);
        } catch (JdbiException e) {
            if (!database.isTransient(e)) {
                checkTables();
            }
            throw e;
        }
    }

    /** Only a schema tells that a field has vanished or become optional; without one, the record may just be wrong. */
    void refuse(SinkRecord record, SinkRow row, Refusal refusal) {
        if (refusal.kind() == FailureKind.NULL
                && record.value() instanceof Struct
                && tables.alterations().allowNulls(row)) {
            throw new TablesChangedException();
        }
        growFor(record);
        suspendFor(row, refusal);
        if (refusal.kind() != FailureKind.VALUE || !isMirroredDelete(record)) {
            badRecords.refuse(record, transactions.explain(row, refusal), database.shown(refusal.cause()));
        }
    }

    /** Such a delete follows a refused row if the table can't hold its values, and is then done. */
    private boolean isMirroredDelete(SinkRecord record) {
        return (tables.isMirrored(record) || Mirror.hasRowId(record)) && KeylessRows.isDelete(record);
    }
}
