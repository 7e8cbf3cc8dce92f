package dev.millrace.streams.plan.relation;

import org.jspecify.annotations.Nullable;

/**
 * A side of a join of relations.
 *
 * @param required the columns in which a null leaves a row without partners
 */
public record JoinInput(
        int width,
        int[] keys,
        int[] required,
        Alone alone,
        @Nullable Interval interval) {

    /** The rows that are a result by themselves. */
    public enum Alone {
        NONE,
        UNMATCHED,
        MATCHED
    }

    /**
     * The partners' times are from {@code fromMs} to {@code toMs} after the time in a column.
     *
     * @param lateMs after that time, a row is late
     * @param keptMs after that time, a row expires
     */
    public record Interval(int column, long fromMs, long toMs, long lateMs, long keptMs) {}

    public boolean canMatch(@Nullable Object[] row) {
        return !Rows.hasNull(row, required) && (interval == null || row[interval.column] != null);
    }
}
