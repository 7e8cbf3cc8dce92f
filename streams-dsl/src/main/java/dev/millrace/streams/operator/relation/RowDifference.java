package dev.millrace.streams.operator.relation;

import dev.millrace.streams.record.stored.StoredRows;
import dev.millrace.streams.state.table.ByteKey;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sums the weights of equal rows, so that only real changes are sent. */
final class RowDifference {

    private record Change(@Nullable Object[] row, long weight, long timestampMs) {}

    private final Map<ByteKey, Change> changes = new LinkedHashMap<>();

    void add(@Nullable Object[] row, long weight, long timestampMs) {
        changes.merge(
                new ByteKey(StoredRows.toBytes(row)),
                new Change(row, weight, timestampMs),
                (known, added) ->
                        known.weight + weight == 0 ? null : new Change(row, known.weight + weight, timestampMs));
    }

    /** Sends all removals first, since a row may have moved to another group. */
    void moveTo(RelationOperator operator) {
        for (int sign = -1; sign <= 1; sign += 2) {
            for (Change change : changes.values()) {
                if (Long.signum(change.weight) == sign) {
                    operator.send(change.row, change.weight, change.timestampMs);
                }
            }
        }
        changes.clear();
    }
}
