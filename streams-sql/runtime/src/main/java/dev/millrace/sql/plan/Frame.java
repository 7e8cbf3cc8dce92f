package dev.millrace.sql.plan;

import org.jspecify.annotations.Nullable;

/**
 * The part of a partition that a function with OVER reads for each row.
 *
 * @param start its offset, negative before the current row; null if unbounded. For a range, only its sign
 */
public record Frame(
        Unit unit, @Nullable Long start, @Nullable Long end, Exclusion exclusion) {

    /** That of a window which names none: up to the last peer of the current row. */
    public static final Frame DEFAULT = new Frame(Unit.RANGE, null, 0L, Exclusion.NO_OTHERS);

    public enum Unit {
        ROWS,
        GROUPS,
        RANGE,
        /** A range of months around timestamps. Near the end of a month, a later row may have an earlier bound. */
        MONTHS
    }

    public enum Exclusion {
        NO_OTHERS,
        CURRENT_ROW,
        GROUP,
        TIES
    }

    public static Frame ofRows(@Nullable Long start, @Nullable Long end) {
        return new Frame(Unit.ROWS, start, end, Exclusion.NO_OTHERS);
    }
}
