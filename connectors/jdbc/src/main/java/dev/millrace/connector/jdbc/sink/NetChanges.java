package dev.millrace.connector.jdbc.sink;

import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.Target;
import dev.millrace.connector.jdbc.sink.waiting.ForeignKeys;
import dev.millrace.connector.jdbc.sql.ForeignKey;
import dev.millrace.connector.jdbc.sql.TableName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reduces the rows of a mirror or a query in one transaction to the last change of each key, in an order that foreign keys allow. No reader sees the
 * states in between, and a table needs two statements however its deletes and upserts alternate.
 */
final class NetChanges {

    private final ForeignKeys foreignKeys;
    private final Set<TableName> mirrored = new HashSet<>();
    private boolean hasDeferrableKeys;

    NetChanges(ForeignKeys foreignKeys) {
        this.foreignKeys = foreignKeys;
    }

    /** Reads the table's foreign keys here, so that {@link #of} needs no database. */
    void addMirrored(TableName table) {
        if (!mirrored.contains(table)) {
            hasDeferrableKeys |= foreignKeys.of(table).stream().anyMatch(ForeignKey::deferrable);
            mirrored.add(table);
        }
    }

    void forget() {
        mirrored.clear();
        foreignKeys.forget();
    }

    boolean isParent(TableName table) {
        return foreignKeys.of(table).stream().anyMatch(key -> key.parent().equals(table));
    }

    /** Counts the tables that foreign keys lead to from a table, and that table itself. */
    int countWithAncestors(TableName table) {
        List<TableName> found = new ArrayList<>();
        addParentsFirst(table, new HashSet<>(), found);
        return found.size();
    }

    List<ForeignKey> keysOf(TableName table) {
        return foreignKeys.of(table);
    }

    boolean hasDeferrableKeys() {
        return hasDeferrableKeys;
    }

    List<SinkRow> of(List<SinkRow> rows) {
        if (mirrored.isEmpty()) {
            return rows;
        }
        Map<TableName, List<SinkRow>> byTable = new LinkedHashMap<>();
        for (SinkRow row : rows) {
            byTable.computeIfAbsent(row.target().table(), absent -> new ArrayList<>())
                    .add(row);
        }
        List<TableName> order = new ArrayList<>();
        Set<TableName> visited = new HashSet<>();
        byTable.keySet().forEach(table -> addParentsFirst(table, visited, order));
        List<SinkRow> net = new ArrayList<>();
        List<SinkRow> upserts = new ArrayList<>();
        List<SinkRow> lateDeletes = new ArrayList<>();
        for (TableName table : order) {
            List<SinkRow> changes = byTable.getOrDefault(table, List.of());
            if (!mirrored.contains(table) || !replaceEachOther(changes)) {
                net.addAll(changes);
                continue;
            }
            List<SinkRow> deleted = new ArrayList<>();
            List<SinkRow> kept = new ArrayList<>();
            SinkRow.lastOfEachKey(changes)
                    .forEach(row -> (row.action() == SinkRow.Action.DELETE ? deleted : kept).add(row));
            if (isParent(table)) {
                lateDeletes.addAll(0, deleted);
            } else {
                net.addAll(deleted);
            }
            net.addAll(kept);
            upserts.addAll(kept);
        }
        net.addAll(lateDeletes);
        if (!lateDeletes.stream().allMatch(NetChanges::hasWholeNumbersOnly)) {
            net.addAll(upserts); // The delete of 'a' may have taken the new row 'A'.
        }
        return net;
    }

    private void addParentsFirst(TableName table, Set<TableName> visited, List<TableName> order) {
        if (visited.add(table)) {
            foreignKeys.of(table).forEach(key -> addParentsFirst(key.parent(), visited, order));
            order.add(table);
        }
    }

    /** Returns whether there are rows, and each decides all that an earlier one of its key has written. */
    @SuppressWarnings("ReferenceEquality") // Rows of one shape share their target.
    private static boolean replaceEachOther(List<SinkRow> rows) {
        Target upserted = null;
        Target deleted = null;
        for (SinkRow row : rows) {
            if (row.action() == SinkRow.Action.UPSERT && (upserted == null || upserted == row.target())) {
                upserted = row.target();
            } else if (row.action() == SinkRow.Action.DELETE && (deleted == null || deleted == row.target())) {
                deleted = row.target();
            } else {
                return false;
            }
            if (!row.hasPlainKey()) {
                return false;
            }
        }
        return !rows.isEmpty()
                && (upserted == null || deleted == null || upserted.keyColumns().equals(deleted.keyColumns()));
    }

    private static boolean hasWholeNumbersOnly(SinkRow row) {
        return Arrays.stream(row.values()).allMatch(value -> value instanceof Long || value instanceof Integer);
    }
}
