package dev.millrace.streams.plan.relation;

import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A column of a relation that depends on the time.
 *
 * @param cell computes the column of a row from the present value
 * @param isSorted whether a row's cell changes only when the sort key of the present value reaches or passes the cell's order. Otherwise each new
 *     present value may change all rows
 */
public record TimedColumn(
        Present present, BiFunction<@Nullable Object[], @Nullable Object, Cell> cell, boolean isSorted) {

    /** Computes the part of the column that all rows have in common, such as "a day ago". */
    @FunctionalInterface
    public interface Present {
        @Nullable
        Object at(long nowMs, long tickMs);
    }

    /** @param order the sort key under which the row is stored; null if its value never changes again, so that it needs no state */
    public record Cell(@Nullable Object value, byte @Nullable [] order) {}
}
