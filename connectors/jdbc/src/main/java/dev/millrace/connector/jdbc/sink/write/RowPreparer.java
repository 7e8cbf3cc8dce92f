package dev.millrace.connector.jdbc.sink.write;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.dialect.FailureKind;
import dev.millrace.connector.jdbc.sink.history.Histories;
import dev.millrace.connector.jdbc.sink.offset.Progress;
import dev.millrace.connector.jdbc.sink.row.AlterationException;
import dev.millrace.connector.jdbc.sink.row.Item;
import dev.millrace.connector.jdbc.sink.row.KeylessRows;
import dev.millrace.connector.jdbc.sink.row.RekeyedTables;
import dev.millrace.connector.jdbc.sink.row.RowBlock;
import dev.millrace.connector.jdbc.sink.row.RowException;
import dev.millrace.connector.jdbc.sink.row.RowMaker;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.Tables;
import dev.millrace.connector.jdbc.sink.waiting.WaitingRows;
import dev.millrace.connector.jdbc.sink.write.Transactions.Refusal;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.ResultKey;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.contract.batch.ColumnarSinkRecords;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/** Converts records to rows, and creates or alters the tables so that the rows fit. It writes no row. Task's thread only. */
public final class RowPreparer {

    /** A table has changed, so the rows that were made before must be made again. */
    static final class TablesChangedException extends RuntimeException {
        TablesChangedException() {
            super("a table was changed", null, false, false);
        }
    }

    private final Database database;
    private final Tables tables;
    private final RowMaker rows;
    private final NetChanges net;
    private final CascadeGuard cascades;
    private final WaitingRows waiting;
    private final Replacement replacement;
    private final @Nullable Histories histories;
    private final RekeyedTables rekeyed;

    private boolean tablesChecked;

    /** The topic whose table could not be found, created or altered. */
    private @Nullable String failedTopic;

    RowPreparer(
            Database database,
            Tables tables,
            RowMaker rows,
            NetChanges net,
            CascadeGuard cascades,
            WaitingRows waiting,
            Replacement replacement,
            @Nullable Histories histories) {
        this.database = database;
        this.tables = tables;
        this.rows = rows;
        this.net = net;
        this.cascades = cascades;
        this.waiting = waiting;
        this.replacement = replacement;
        this.histories = histories;
        this.rekeyed = new RekeyedTables(tables);
    }

    /**
     * Converts records to rows, and throws unless all of them fit their tables. A block of columnar records is converted as a whole where that is possible.
     *
     * @param isAtPosition whether the records' step ends at a position, and so includes all the rows that a source sends again after a table has changed
     * @throws RowException for the first record that can't be converted
     * @throws AlterationException for the first record that needs its table altered
     */
    WriteBuffer bufferOf(List<SinkRecord> records, boolean isAtPosition) throws RowException {
        List<Item> items = new ArrayList<>();
        begin(records);
        try {
            for (SinkRecord record : records) {
                items.add(itemOf(record, isAtPosition));
                // Converting the first record has prepared the table, so the whole block can now be converted at once.
                if (items.size() == 1
                        && items.getFirst().row() != null
                        && records instanceof ColumnarSinkRecords columns
                        && !replacement.mayAbsorb(record.originalTopic())) {
                    RowBlock block = rows.makeAll(columns, record);
                    if (block != null) {
                        return WriteBuffer.of(columns, block);
                    }
                }
            }
            return WriteBuffer.of(items);
        } finally {
            end();
        }
    }

    /** Calls {@link #convert} until it throws no {@link TablesChangedException}, and returns the items of that last call. */
    List<Item> prepare(
            List<SinkRecord> records,
            boolean isAtPosition,
            BiConsumer<SinkRecord, AlterationException> onAlteration,
            BiConsumer<SinkRecord, RowException> onBad) {
        while (true) {
            List<Item> items = new ArrayList<>(records.size());
            try {
                convert(records, isAtPosition, onAlteration, onBad, items::add);
                return items;
            } catch (TablesChangedException e) {
                forget();
            }
        }
    }

    /**
     * Converts records to rows, and reports the records that don't fit their tables to the callbacks. It widens a column if a value needs that.
     *
     * @param onAlteration takes each record that needs its table altered. That record and the later ones of its partition get no item
     * @param onBad takes each record that can't be converted, except for the deletes that {@link #isDeleteOfSource} lets the sink drop
     * @param onItem takes the items in their order
     * @throws TablesChangedException if the records must be converted again
     */
    void convert(
            List<SinkRecord> records,
            boolean isAtPosition,
            BiConsumer<SinkRecord, AlterationException> onAlteration,
            BiConsumer<SinkRecord, RowException> onBad,
            Consumer<Item> onItem) {
        Set<TopicPartition> altered = new HashSet<>();
        begin(records);
        try {
            for (SinkRecord record : records) {
                try {
                    if (altered.isEmpty() || !altered.contains(Progress.partition(record))) {
                        onItem.accept(itemOf(record, isAtPosition));
                    }
                } catch (AlterationException e) {
                    altered.add(Progress.partition(record));
                    onAlteration.accept(record, e);
                } catch (RowException e) {
                    checkTables();
                    growFor(record);
                    if (!e.isOfValue() || !isDeleteOfSource(record, isAtPosition)) {
                        onBad.accept(record, e);
                    }
                    onItem.accept(new Item(record, null));
                }
            }
        } finally {
            end();
        }
    }

    private void begin(List<SinkRecord> records) {
        tablesChecked = false;
        failedTopic = null;
        rows.expect(records);
    }

    private void end() {
        rows.expect(List.of());
        database.newTables().setTopic(null);
    }

    private Item itemOf(SinkRecord record, boolean isAtPosition) throws RowException {
        database.newTables().setTopic(record.originalTopic());
        try {
            return new Item(record, rowOf(record, isAtPosition));
        } catch (ConnectException e) {
            checkTables();
            throw Problem.from(e).about(Term.table(record.originalTopic())).toException(e.getCause());
        } catch (JdbiException e) {
            failedTopic = record.originalTopic();
            throw e;
        }
    }

    private @Nullable SinkRow rowOf(SinkRecord record, boolean isAtPosition) throws RowException {
        if (replacement.absorbs(record, isAtPosition)) {
            return null;
        }
        if (TableDescription.isAllOf(record)) {
            rows.define(record);
            if (histories != null) {
                histories.onDescription(record, isAtPosition);
            }
            return null;
        }
        if (rekeyed.absorbs(record) || rows.deletesNothing(record)) {
            return null;
        }
        SinkRow row = rows.make(record);
        database.newTables().onRow(row.target().table(), record.originalTopic());
        if (histories != null) {
            histories.onRecord(record, row.target().definition(), isAtPosition);
        }
        if (isAtPosition || tables.isMirrored(record) || ResultKey.isKeyOf(record)) {
            net.addMirrored(row.target().table());
        } else if (row.action() == SinkRow.Action.DELETE) {
            cascades.onPlainDelete(row.target().table());
        }
        return row;
    }

    /** Makes the row of a waiting record again, after its table has changed. */
    SinkRow remake(SinkRecord record) throws RowException {
        return rows.make(record);
    }

    /** Returns whether a record comes from a mirror or is a query's delete. Such a record is part of a transaction that readers must see as a whole. */
    boolean isOfTransaction(SinkRecord record) {
        return tables.isMirrored(record) || isDeleteOfSource(record, false);
    }

    /**
     * Returns whether a record is a delete from a mirror or a query. If the values of such a delete don't fit the table, the sink drops it without an error.
     * The delete refers to a row that was sent earlier with the same values. That row can't have fitted the table either, so there is nothing to delete.
     */
    private boolean isDeleteOfSource(SinkRecord record, boolean isAtPosition) {
        return (isAtPosition || tables.isMirrored(record) || Mirror.hasRowId(record)) && KeylessRows.isDelete(record);
    }

    /**
     * Tries to make the table accept a refused row, by making a column nullable, widening a column, or dropping a constraint. If none of these applies, it
     * returns true to say that the record is bad, or false for a delete that {@link #isDeleteOfSource} lets the sink drop.
     *
     * @throws TablesChangedException if a table has changed, so that the row is tried again
     */
    boolean isBad(SinkRecord record, SinkRow row, Refusal refusal) {
        checkTables();
        // Make a NOT NULL column nullable if the record has a schema, since the schema shows that the field is gone or
        // optional. Keep the constraint for a record without a schema, whose missing value may be a mistake.
        if (refusal.kind() == FailureKind.NULL
                && record.value() instanceof Struct
                && tables.alterations().allowNulls(row)) {
            throw new TablesChangedException();
        }
        growFor(record);
        suspendConstraints(row, refusal);
        return refusal.kind() != FailureKind.VALUE || !isDeleteOfSource(record, false);
    }

    /**
     * Checks after a failure whether a table's definition has changed since the sink has read it, and throws {@link TablesChangedException} if so. After one
     * check, further calls do nothing until the next batch is converted or {@link #allowTableCheck} is called.
     */
    void checkTables() {
        if (!tablesChecked) {
            tablesChecked = true;
            if (tables.haveChanged()) {
                throw new TablesChangedException();
            }
        }
    }

    void allowTableCheck() {
        tablesChecked = false;
    }

    boolean haveTablesChanged() {
        return tables.haveChanged();
    }

    private void growFor(SinkRecord record) {
        if (rows.grow(record)) {
            throw new TablesChangedException();
        }
    }

    /**
     * If a constraint has refused a row, drops the constraints that the sink itself has added to the row's table. The sink adds them again after the load.
     *
     * @throws TablesChangedException if there were such constraints, so that the row is tried again
     */
    void suspendConstraints(SinkRow row, Refusal refusal) {
        if (refusal.kind().isOfConstraint()
                && tables.described().suspendConstraints(row.target().table())) {
            throw new TablesChangedException();
        }
    }

    /**
     * Forgets which changes of a source's key the task has handled. Call it when partitions are assigned, since their topics may then be read again from the
     * beginning, and the changes must be handled again.
     */
    public void onOpened() {
        rekeyed.forget();
    }

    public void forget() {
        rows.forget();
        net.forget();
        waiting.onTablesChanged();
    }

    /** Returns and forgets the table that could not be found, created or altered, as the start of an error message; null if there was no such failure. */
    public @Nullable Text takeFailedTable() {
        String topic = failedTopic;
        failedTopic = null;
        return topic == null ? null : Text.of(Term.table(topic).as(""));
    }
}
