package dev.millrace.streams.plan.relation;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Makes rows of other rows. */
public final class Rows {

    private Rows() {}

    public static boolean hasNull(@Nullable Object[] row, int[] columns) {
        for (int column : columns) {
            if (row[column] == null) {
                return true;
            }
        }
        return false;
    }

    public static @Nullable Object[] concat(@Nullable Object[] left, @Nullable Object[] right) {
        @Nullable Object[] both = Arrays.copyOf(left, left.length + right.length, Object[].class);
        System.arraycopy(right, 0, both, left.length, right.length);
        return both;
    }

    public static @Nullable Object[] append(@Nullable Object[] row, @Nullable Object value) {
        return concat(row, new Object[] {value});
    }

    public static @Nullable Object[] select(@Nullable Object[] row, int[] columns) {
        @Nullable Object[] selected = new Object[columns.length];
        for (int at = 0; at < columns.length; at++) {
            selected[at] = row[columns[at]];
        }
        return selected;
    }
}
