package dev.millrace.connector.jdbc.sink.waiting;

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

    /** Whether its waiting rows fill their share of the memory, so that further records are left in the topic for now. */
    boolean full;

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

    private void count(WaitingRow row, int sign) {
        bytes += sign * row.bytes;
        if (row.identity != null && changes.merge(row.identity, sign, Integer::sum) == 0) {
            changes.remove(row.identity);
        }
    }
}
