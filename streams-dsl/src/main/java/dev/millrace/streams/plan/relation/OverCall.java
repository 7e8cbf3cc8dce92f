package dev.millrace.streams.plan.relation;

import dev.millrace.rows.type.ValueType;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A function of the rows in a frame around the current row.
 *
 * @param argument null to count rows
 * @param nth of {@code NTH_VALUE}, from 1
 * @param start null for the first row of the partition
 * @param end null for its last row
 */
public record OverCall(
        Kind kind,
        @Nullable Integer argument,
        long nth,
        ValueType result,
        @Nullable Bound start,
        @Nullable Bound end,
        Exclusion exclusion) {

    public enum Kind {
        COUNT,
        SUM,
        MIN,
        MAX,
        /** Takes the lists of {@link AggregateCall.Kind#STRING_AGG}, and joins their texts in the order of the rows. */
        STRING_AGG,
        /** The number of rows, plus one. */
        RANK,
        /** The number of groups of peers. Peers are rows that the order does not tell apart. */
        DENSE_RANK,
        NTH_VALUE,
        LAST_VALUE
    }

    public enum Exclusion {
        NO_OTHERS,
        CURRENT_ROW,
        GROUP,
        TIES
    }

    /** The first or last row of a frame. A negative offset lies before the current row. */
    public sealed interface Bound {}

    public record RowOffset(long rows) implements Bound {}

    public record GroupOffset(long groups) implements Bound {}

    /**
     * @param key returns the sort key of a row's bound
     * @param isMonotonic whether a later row never has an earlier bound
     */
    public record Range(Function<@Nullable Object[], byte[]> key, boolean isMonotonic) implements Bound {}
}
