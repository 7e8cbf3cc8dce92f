package dev.millrace.connector.jdbc.sink.write;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sink.config.JdbcSinkConfig;
import dev.millrace.connector.jdbc.sink.history.Histories;
import dev.millrace.connector.jdbc.sink.offset.Partitions;
import dev.millrace.connector.jdbc.sink.offset.SinkOffsets;
import dev.millrace.connector.jdbc.sink.row.RowMaker;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.Tables;
import dev.millrace.connector.jdbc.sink.table.DescribedTables;
import dev.millrace.connector.jdbc.sink.table.TableNotes;
import dev.millrace.connector.jdbc.sink.waiting.ForeignKeys;
import dev.millrace.connector.jdbc.sink.waiting.WaitingRows;
import dev.millrace.connector.jdbc.sink.write.Transactions.Refusal;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a task that all its steps use.
 *
 * @param histories null unless the sink keeps a history
 */
public record SinkParts(
        Database database,
        JdbcSinkConfig config,
        LongSupplier clockMs,
        long heldBytesMax,
        RowPreparer rows,
        Transactions transactions,
        ForeignKeys foreignKeys,
        NetChanges net,
        Partitions partitions,
        WaitingRows waiting,
        BadRecords badRecords,
        CascadeGuard cascades,
        Replacement replacement,
        @Nullable Histories histories) {

    public static SinkParts of(
            Database database,
            JdbcSinkConfig config,
            LongSupplier clockMs,
            long heldBytesMax,
            Tables tables,
            @Nullable SinkOffsets offsets,
            BadRecords badRecords) {
        var foreignKeys = new ForeignKeys(database, clockMs);
        var waiting = new WaitingRows(config.identity(), foreignKeys, config.patience(), heldBytesMax, clockMs);
        var partitions = new Partitions(config, offsets, waiting, tables);
        var maker = new RowMaker(config.rowRules(), tables, config.dialect().types());
        Histories histories = config.keepsHistory()
                ? new Histories(database, config.rowRules(), tables, partitions, InstantSource.system())
                : null;
        var replacement = new Replacement(database, partitions.rowsToReplace(), tables, maker, config.batchSize());
        var net = new NetChanges(foreignKeys);
        var cascades = new CascadeGuard(database, foreignKeys, net, badRecords, config);
        return new SinkParts(
                database,
                config,
                clockMs,
                heldBytesMax,
                new RowPreparer(database, tables, maker, net, cascades, waiting, replacement, histories),
                new Transactions(database, config.batchSize(), histories),
                foreignKeys,
                net,
                partitions,
                waiting,
                badRecords,
                cascades,
                replacement,
                histories);
    }

    /** Returns the {@link DescribedTables} of a task, with the notes that earlier tasks have stored in the table of offsets. */
    public static DescribedTables describedTables(
            JdbcSinkConfig config, Database database, @Nullable SinkOffsets stored) {
        SinkOffsets offsets = config.usesDescriptions() ? stored : null;
        TableNotes notes = new TableNotes(database, offsets == null ? null : offsets.notesStore(), config.connector());
        Set<String> begun = new HashSet<>();
        if (offsets != null) {
            database.attempt(Database.FAILED, () -> {
                offsets.read().keySet().forEach(partition -> begun.add(partition.topic()));
                notes.reload();
            });
        }
        return new DescribedTables(database, notes, config.descriptionRules(), begun);
    }

    /**
     * Handles a single row that the database has refused. If the table can be changed to fit the row, it changes the table and throws, so that the row is tried
     * again. Otherwise it passes the record to {@link BadRecords}. A delete from a mirror or a query is dropped instead if its values don't fit the table,
     * since the table can't have such a row.
     */
    void refuse(SinkRecord record, SinkRow row, Refusal refusal) {
        if (rows.isBad(record, row, refusal)) {
            badRecords.refuse(record, transactions.explain(row, refusal), database.shown(refusal.cause()));
        } else {
            badRecords.skip(record);
        }
    }

    /** Runs a transaction. After a failure that is not transient, it throws {@code TablesChangedException} instead if a table was altered meanwhile. */
    @Nullable
    Refusal checkingTables(Supplier<@Nullable Refusal> transaction) {
        try {
            return transaction.get();
        } catch (JdbiException e) {
            if (!database.isTransient(e)) {
                rows.checkTables();
            }
            throw e;
        }
    }
}
