package dev.millrace.connector.jdbc.sink.waiting;

import dev.millrace.connector.jdbc.sql.TableName;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The waiting rows of one partition, by their offsets. Guarded by its {@link WaitingRoom}. */
final class WaitingPartition {

    final NavigableMap<Long, WaitingRow> rows = new TreeMap<>();
    private final Map<WaitingRow.Identity, Integer> changes = new HashMap<>();
    long bytes;

    /** When the partition's last record was delivered. */
    long arrivalMs;

    /** Whether this partition's waiting rows fill its share of the memory. While they do, its further records are dropped, to be read again later. */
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
     * Returns whether a unique key may have refused a row just because waiting has changed the order of writes. There are two cases:
     *
     * <ul>
     *   <li>A later change of the same row waits too. For example, the row gets the value 1 and later 2, and meanwhile another row has taken the value 1.
     *   <li>An earlier update or delete in the same table still waits, and may free the value that this row needs.
     * </ul>
     */
    boolean mayExplainDuplicate(WaitingRow row) {
        return (row.identity != null && changes.getOrDefault(row.identity, 0) > 1)
                || mayFreeValueIn(row.table(), row.offset());
    }

    /** Returns whether an update or delete of a table waits before an offset, and so may free a unique value. A {@code REFUSED} row does not count. */
    boolean mayFreeValueIn(TableName table, long beforeOffset) {
        return rows.headMap(beforeOffset).values().stream()
                .anyMatch(row -> !row.inserts() && row.table().equals(table) && row.state != WaitingRow.State.REFUSED);
    }

    private void count(WaitingRow row, int sign) {
        bytes += sign * row.bytes;
        if (row.identity != null && changes.merge(row.identity, sign, Integer::sum) == 0) {
            changes.remove(row.identity);
        }
    }
}
