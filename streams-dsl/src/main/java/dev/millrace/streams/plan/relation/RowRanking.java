package dev.millrace.streams.plan.relation;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Selects the rows of a group whose numbers are from {@code first} to {@code last}.
 *
 * @param order returns a row's sort key
 * @param numbered whether a result has its number as a further column
 */
public record RowRanking(Function<@Nullable Object[], byte[]> order, Kind kind, int first, int last, boolean numbered) {

    public enum Kind {
        ROW_NUMBER,
        RANK,
        DENSE_RANK
    }
}
