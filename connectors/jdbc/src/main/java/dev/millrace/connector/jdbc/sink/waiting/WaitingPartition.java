package dev.millrace.connector.jdbc.sink.waiting;

import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sql.TableName;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The waiting rows of one partition, by their offsets. Guarded by its {@link WaitingRoom}. */
final class WaitingPartition {

    final NavigableMap<Long, WaitingRow> rows = new TreeMap<>();
    private final Map<WaitingRow.Identity, Integer> changes = new HashMap<>();

    /** The offsets of the waiting upserts and updates, by table. Each of them may give a stored row another parent. */
    private final Map<TableName, NavigableSet<Long>> updates = new HashMap<>();

    long bytes;

    /** When the partition's last record was delivered. */
    long arrivalMs;

    /** Whether its waiting rows fill their share of the memory, so that further records are left in the topic for now. */
    boolean full;

    void add(WaitingRow row) {
        if (rows.putIfAbsent(row.offset(), row) == null) {
            count(row, 1);
        }
    }

    void remove(WaitingRow row) {
        if (rows.remove(row.offset(), row)) {
            count(row, -1);
        }
    }

    boolean hasChangeOf(WaitingRow.@Nullable Identity identity) {
        return identity != null && changes.containsKey(identity);
    }

    /**
     * Returns the first offset among the waiting updates in the tables that a delete may cascade to; empty if there is none, or if the row is no delete. Such
     * an update may move a row away from the deleted one, and the cascade must then not take that row.
     */
    OptionalLong firstUpdateInCascadeOf(SinkRow delete, ForeignKeys keys) {
        return delete.action() != SinkRow.Action.DELETE
                ? OptionalLong.empty()
                : updates.entrySet().stream()
                        .filter(ofTable -> !ofTable.getValue().isEmpty()
                                && keys.cascades(delete.target().table(), ofTable.getKey()))
                        .mapToLong(ofTable -> ofTable.getValue().first())
                        .min();
    }

    /**
     * Returns whether a row may have been refused as a duplicate only because waiting has changed the order of writes. There are two cases. A later change of the
     * same row waits too, and frees a value that a newer record has already given to another row. Or an earlier row still waits, and frees the value that this
     * row needs.
     */
    boolean mayExplainDuplicate(WaitingRow row) {
        return (row.identity != null && changes.getOrDefault(row.identity, 0) > 1)
                || mayFreeValueIn(row.table(), row.offset());
    }

    /** Returns whether an update or delete of a table waits before an offset, and may still be written. */
    boolean mayFreeValueIn(TableName table, long beforeOffset) {
        return rows.headMap(beforeOffset).values().stream()
                .anyMatch(row -> !row.inserts() && row.table().equals(table) && row.state != WaitingRow.State.REFUSED);
    }

    private void count(WaitingRow row, int sign) {
        bytes += sign * row.bytes;
        if (sign < 0 && updates.containsKey(row.table())) {
            updates.get(row.table()).remove(row.offset());
        } else if (sign > 0 && !row.deletes() && !row.inserts()) {
            updates.computeIfAbsent(row.table(), _ -> new TreeSet<>()).add(row.offset());
        }
        if (row.identity != null && changes.merge(row.identity, sign, Integer::sum) == 0) {
            changes.remove(row.identity);
        }
    }
}
