package dev.millrace.sql.plan;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Has the grouped columns, then one for each call. Without grouped columns it has one row, also for an empty input. */
public record Aggregate(Node input, List<Integer> groups, List<Call> calls) implements Node.Unary {

    /** Other aggregates are expressions of these. */
    public enum Kind {
        COUNT,
        SUM,
        MIN,
        MAX,
        /** Takes arrays of text: sort keys, then a value and its delimiter. */
        STRING_AGG,
        DISTINCT_LIST,
        PERCENTILE_CONT,
        PERCENTILE_DISC,
        MODE;

        /** Returns whether it needs all values of a group, so that it can't be computed from the results of its parts. */
        public boolean needsAllValues() {
            return this != COUNT && this != SUM && this != MIN && this != MAX;
        }
    }

    /** @param fraction of a percentile */
    public record OrderedSet(double fraction, boolean descending) {}

    /**
     * @param argument null for {@code count(*)}
     * @param filter a column that must be true
     * @param result for a sum, a bigint, a decimal, a float or a duration; the sum of bigints is a decimal
     * @param orderedSet null unless it is a percentile or a mode
     */
    public record Call(
            Kind kind,
            @Nullable Integer argument,
            boolean distinct,
            @Nullable Integer filter,
            Column result,
            @Nullable OrderedSet orderedSet) {}

    @Override
    public List<Column> columns() {
        return Stream.concat(
                        groups.stream().map(input.columns()::get),
                        calls.stream().map(Call::result))
                .toList();
    }
}
