package dev.millrace.streams.plan.relation;

import org.jspecify.annotations.Nullable;

/**
 * A side of a join of relations.
 *
 * @param required the columns in which a null leaves a row without partners
 * @param isGroups whether the parent is an aggregate by the keys. The join then looks rows up there, and stores none of this side
 */
public record JoinInput(
        int width,
        int[] keys,
        int[] required,
        Alone alone,
        @Nullable Interval interval,
        boolean isGroups) {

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
        for (int column : required) {
            if (row[column] == null) {
                return false;
            }
        }
        return interval == null || row[interval.column] != null;
    }
}
