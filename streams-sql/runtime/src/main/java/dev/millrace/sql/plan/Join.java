package dev.millrace.sql.plan;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Has the columns of both inputs, or as a semi-join or an anti-join those of the left one.
 *
 * @param condition on the left columns and the right ones behind them, besides the keys
 * @param interval follows from the condition, which still decides; it narrows the search, and lets rows expire
 * @param lookup whether a left row meets only the right rows that are present when it arrives, in an inner or left join
 */
public record Join(
        Node left,
        Node right,
        Kind kind,
        List<Key> keys,
        @Nullable Expression condition,
        @Nullable Interval interval,
        boolean lookup)
        implements Node {

    public enum Kind {
        INNER,
        LEFT,
        RIGHT,
        FULL,
        SEMI,
        ANTI
    }

    /** Two columns whose values have one class, and must be equal. */
    public record Key(int left, int right, boolean nullsMatch) {}

    /** The right timestamp is from {@code fromMs} to {@code toMs} after the left one. Both are inclusive, and may be negative. */
    public record Interval(int left, int right, long fromMs, long toMs) {}

    @Override
    public List<Column> columns() {
        return kind == Kind.SEMI || kind == Kind.ANTI ? left.columns() : bothColumns();
    }

    /** Returns the key's columns in the first input (0) or the second (1). */
    public List<Integer> keysOf(int input) {
        return keys.stream().map(input == 0 ? Key::left : Key::right).toList();
    }

    /** Returns whether a row of the first input (0) or the second (1) can be a result by itself, depending on its partners. */
    public boolean preserves(int input) {
        return switch (kind) {
            case INNER -> false;
            case FULL -> true;
            case RIGHT -> input == 1;
            case LEFT, SEMI, ANTI -> input == 0;
        };
    }

    /** Returns the columns that the condition sees. */
    public List<Column> bothColumns() {
        return Stream.concat(left.columns().stream(), right.columns().stream()).toList();
    }

    @Override
    public List<Node> inputs() {
        return List.of(left, right);
    }

    @Override
    public int hashCode() {
        return Objects.hash(left, right.columns(), kind, keys, condition);
    }
}
