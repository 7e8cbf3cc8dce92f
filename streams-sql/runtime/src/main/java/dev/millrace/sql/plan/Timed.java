package dev.millrace.sql.plan;

import java.util.List;

/**
 * Adds a column that changes with the time. No other node has {@code now()} in its expressions.
 *
 * @param value a value of {@code now()} alone, a comparison, or a call of {@code tick} or {@code until}. Those two return the time that later nodes
 *     use as {@code now()} when they compute the call's arguments
 * @param compares whether the value compares an expression of the columns, on the left, with one of {@code now()}
 */
public record Timed(Node input, Expression value, boolean compares, String name) implements Node.Unary {

    /** The call that returns the time of the job's last tick. It is null for a row in which no argument needs {@code now()}. */
    public static final String TICK = "tick";

    /** The call that returns the last time at which its arguments, which are comparisons, still have their present answers. */
    public static final String UNTIL = "until";

    /** Returns whether the column has the time of the job's last tick. */
    public boolean ticks() {
        return value instanceof Expression.Call call && call.function().equals(TICK);
    }

    @Override
    public List<Column> added() {
        return List.of(new Column(name, value.type()));
    }
}
