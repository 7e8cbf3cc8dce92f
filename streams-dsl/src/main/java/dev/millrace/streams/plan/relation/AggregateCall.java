package dev.millrace.streams.plan.relation;

import dev.millrace.rows.type.ValueType;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An aggregate of a relation's column, without its nulls.
 *
 * @param argument null to count rows
 * @param filter a column that must be true
 * @param scalesDiffer whether the call sums decimals that each have their own scale
 * @param orderedSet null unless it is a percentile or a mode
 */
public record AggregateCall(
        Kind kind,
        @Nullable Integer argument,
        boolean distinct,
        @Nullable Integer filter,
        ValueType result,
        boolean scalesDiffer,
        @Nullable OrderedSet orderedSet) {

    /** @param fraction of a percentile */
    public record OrderedSet(double fraction, boolean descending) {}

    /** A joined text is cut soon after this length. Its reader must refuse a longer one. */
    public static final int TEXT_LENGTH_MAX = 1 << 24;

    public enum Kind {
        COUNT,
        SUM,
        MIN,
        MAX,
        /** Takes lists that end with a text and its delimiter, which may be null. Joins the texts in the order of the lists. */
        STRING_AGG,
        /** As a distinct {@link #STRING_AGG}, but only the sort keys before the text decide which items are equal. So 1.0 and 1.00 count once. */
        DISTINCT_LIST,
        PERCENTILE_CONT,
        PERCENTILE_DISC,
        MODE
    }

    /** Returns the call's value in a row, or null if the row does not count. */
    public @Nullable Object valueOf(@Nullable Object[] row) {
        if (filter != null && !Objects.equals(row[filter], true)) {
            return null;
        }
        return argument == null ? row : row[argument];
    }

    public boolean isExtreme() {
        return kind == Kind.MIN || kind == Kind.MAX;
    }

    /** A sum has the largest scale of its present values. Without 1.000, that of 1.5 and 1.000 is 1.5 and not 1.500. */
    public boolean keepsScales(boolean retracts) {
        return scalesDiffer && retracts;
    }

    /** Returns whether a count and one value can stand for a part of a group. */
    public boolean isMergeable(boolean retracts) {
        return isExtreme() ? !retracts : !distinct && kind != Kind.STRING_AGG && orderedSet == null;
    }
}
