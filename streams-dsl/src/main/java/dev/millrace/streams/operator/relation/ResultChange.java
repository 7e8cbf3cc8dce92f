package dev.millrace.streams.operator.relation;

import dev.millrace.streams.record.stored.StoredRows;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The change of a result's key, from the row that its topic has. Null is no row. */
record ResultChange(
        @Nullable Object[] key,
        @Nullable Object @Nullable [] before,
        @Nullable Object @Nullable [] after,
        long timestampMs) {
    static ResultChange read(byte[] key, byte[] stored) {
        @Nullable Object[] parts = StoredRows.read(stored, 0);
        return new ResultChange(
                StoredRows.read(key, 0),
                parts[0] instanceof List<?> row ? row.toArray() : null,
                parts[1] instanceof List<?> row ? row.toArray() : null,
                (Long) Objects.requireNonNull(parts[2]));
    }

    /** Returns the stored form, which lacks the key. */
    byte[] toBytes() {
        return StoredRows.toBytes(new Object[] {
            before == null ? null : Arrays.asList(before), after == null ? null : Arrays.asList(after), timestampMs
        });
    }

    ResultChange followedBy(ResultChange later) {
        return new ResultChange(later.key, before, later.after, later.timestampMs);
    }

    boolean isEmpty() {
        return Arrays.deepEquals(before, after);
    }

    boolean isRemoval() {
        return before != null && after == null;
    }
}
