package dev.millrace.streams.operator.relation;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The change of a result's key, from the row that its topic has. Null is no row. */
record ResultChange(
        @Nullable Object[] key,
        @Nullable Object @Nullable [] before,
        @Nullable Object @Nullable [] after,
        long timestampMs) {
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
