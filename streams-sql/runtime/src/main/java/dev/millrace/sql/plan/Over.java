package dev.millrace.sql.plan;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Adds a column for each call, which is computed from a frame of the sorted rows of each row's group. Ties are in the order of the rows' values. */
public record Over(Node input, List<Integer> groups, List<Rank.Order> order, List<Call> calls) implements Node.Unary {

    /** Other functions with OVER are expressions of these. */
    public enum Kind {
        COUNT,
        SUM,
        MIN,
        MAX,
        STRING_AGG,
        /** The rows of the frame, plus one. */
        RANK,
        /** The groups of peers in the frame. */
        DENSE_RANK,
        NTH_VALUE,
        LAST_VALUE
    }

    /**
     * @param argument null to count rows
     * @param nth of {@code NTH_VALUE}, from 1; else 0
     * @param startValue the column with the value at which a frame of a range starts, if that start has an offset
     */
    public record Call(
            Kind kind,
            @Nullable Integer argument,
            long nth,
            Frame frame,
            @Nullable Integer startValue,
            @Nullable Integer endValue,
            Column result) {}

    @Override
    public List<Column> added() {
        return calls.stream().map(Call::result).toList();
    }
}
