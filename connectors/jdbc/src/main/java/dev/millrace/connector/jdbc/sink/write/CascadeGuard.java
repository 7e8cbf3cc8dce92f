package dev.millrace.connector.jdbc.sink.write;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sink.config.JdbcSinkConfig;
import dev.millrace.connector.jdbc.sink.row.Item;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.waiting.ForeignKeys;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds deletes that would cascade to child rows that the source may still have. It blocks such a delete, or warns. Task's thread only. */
final class CascadeGuard {

    private final Database database;
    private final ForeignKeys keys;
    private final NetChanges net;
    private final BadRecords badRecords;
    private final Predicate<TableName> mayWrite;
    private final boolean replacesByKey;
    private final Set<TableName> withPlainDeletes = new HashSet<>();
    private boolean hasWarned;

    CascadeGuard(Database database, ForeignKeys keys, NetChanges net, BadRecords badRecords, JdbcSinkConfig config) {
        this.database = database;
        this.keys = keys;
        this.net = net;
        this.badRecords = badRecords;
        this.mayWrite = config.patience().mayWrite();
        this.replacesByKey = config.rowRules().replacesByKey();
    }

    boolean reachesOtherRows(SinkRow delete) {
        TableName table = delete.target().table();
        return CascadingKeys.to(table, database, keys.of(table)).reachRowsFrom(delete);
    }

    /**
     * Blocks a delete that may be the first half of an update, and would cascade to child rows. The task then shows a problem and retries.
     *
     * <p>Call it for tables in which an update arrives as a delete and an insert, because the sink does not upsert by a key of the source. The child rows must
     * survive the update. A delete counts as half of an update if its table or a child table gets new rows together with the delete.
     *
     * @param isWritten whether a table gets rows together with this delete
     */
    void requireNoCascade(SinkRow delete, Predicate<TableName> isWritten) {
        TableName table = delete.target().table();
        boolean hasWrites = keys.to(table).anyMatch(key -> isWritten.test(table) || isWritten.test(key.child()));
        if (hasWrites && reachesOtherRows(delete)) {
            throw badRecords.await(
                    Code.BAD_ROW.of(
                            "a delete in table {} would cascade to rows that the source may keep, since the sink does not upsert there by a key of"
                                    + " the source; drop the foreign key, or make it deferrable and without ON DELETE",
                            database.terms().of(table)),
                    null);
        }
    }

    /** Returns whether the items include a delete that may cascade in a mirrored table. Such items must go through {@link #checkPart}. */
    boolean needsCheck(List<Item> items) {
        return Item.rows(items).stream()
                .anyMatch(row -> net.isMirrored(row.target().table()) && mayCascade(row));
    }

    /**
     * Handles a delete that comes from neither a mirror nor a query. At a table's first such delete, it warns if the delete may cascade to a table that this
     * sink writes. The cascade could remove a child row before an unwritten record gives that child a new parent. The sink makes a delete wait if a foreign key
     * refuses it, but a cascading key refuses no delete.
     *
     * <p>The sink does not delay such a delete either. A source may rely on the cascade and send no deletes for the children. A late cascade would then remove
     * child rows that were written after the delete.
     */
    void onPlainDelete(TableName table) {
        if (!withPlainDeletes.contains(table)) {
            keys.to(table)
                    .filter(key -> !key.restrictsDeletes() && mayWrite.test(key.child()))
                    .findFirst()
                    .ifPresent(key -> Code.TABLE_MISMATCH.warn(
                            "A delete in table {} cascades to table {}, and may take rows whose move to a new parent is not written yet."
                                    + " Remove the key's ON DELETE action, so that deletes wait for their children.",
                            table,
                            key.child()));
            withPlainDeletes.add(table);
        }
    }

    private boolean mayCascade(SinkRow row) {
        return row.action() == SinkRow.Action.DELETE
                && keys.hasCascade(row.target().table());
    }

    /**
     * Checks the deletes among rows that may be only a part of a source's transaction. A cascade could lose child rows there, since a later part may insert the
     * deleted row again, or give its children another parent. {@link #requireNoCascade} blocks a cascading delete that may be half of an update. Other
     * cascading deletes are allowed, and the task warns at the first of them.
     */
    void checkPart(List<Item> items) {
        List<SinkRow> rows = Item.rows(items);
        Set<TableName> written = rows.stream()
                .filter(row -> row.action() != SinkRow.Action.DELETE)
                .map(row -> row.target().table())
                .collect(Collectors.toSet());
        for (SinkRow row : rows) {
            if (!mayCascade(row)) {
                continue;
            }
            if (!replacesByKey || row.deletesByValues()) {
                requireNoCascade(row, written::contains);
            }
            if (!hasWarned && reachesOtherRows(row)) {
                hasWarned = true;
                Code.UNVERIFIED.warn(
                        "A delete in table {} cascades before the rest of its transaction is known, and may take rows that the source keeps; {} finds them.",
                        row.target().table(),
                        Term.VERIFY);
            }
        }
    }
}
