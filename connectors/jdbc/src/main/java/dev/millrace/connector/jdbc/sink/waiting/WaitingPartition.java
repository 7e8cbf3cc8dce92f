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

    /** The number of waiting inserts and updates of each table that has any. */
    final Map<TableName, Integer> writes = new HashMap<>();

    long bytes;

    /** When the partition's last record was delivered. */
    long arrivalMs;

    /** Whether its waiting rows fill their share of the memory, so that further records are left in the topic for now. */
    boolean full;

    /** Whether its next record must not overtake the waiting rows, so that it is left in the topic until they are gone. */
    boolean isHeld;

    void add(WaitingRow row) {
        if (rows.putIfAbsent(row.record().originalKafkaOffset(), row) == null) {
            count(row, 1);
        }
    }

    void remove(WaitingRow row) {
        if (rows.remove(row.record().originalKafkaOffset(), row)) {
            count(row, -1);
        }
    }

    boolean hasChangeOf(WaitingRow.@Nullable Identity identity) {
        return identity != null && changes.containsKey(identity);
    }

    /**
     * Returns whether the refusal of a duplicate may be a result of the waiting. An earlier row that waits may still give the unique value up. Or a later change
     * of this row gives it up, and the value's next owner has overtaken both changes.
     */
    boolean mayExplainDuplicate(WaitingRow row) {
        return (row.identity != null && changes.getOrDefault(row.identity, 0) > 1)
                || rows.headMap(row.record().originalKafkaOffset()).values().stream()
                        .anyMatch(earlier -> earlier.state != WaitingRow.State.REFUSED);
    }

    private void count(WaitingRow row, int sign) {
        bytes += sign * row.bytes;
        if (!row.deletes() && writes.merge(row.table(), sign, Integer::sum) == 0) {
            writes.remove(row.table());
        }
        if (row.identity != null && changes.merge(row.identity, sign, Integer::sum) == 0) {
            changes.remove(row.identity);
        }
    }
}
