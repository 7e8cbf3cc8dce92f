package dev.millrace.sql.plan;

import java.util.List;

/**
 * Adds a column that changes with the time. No other node has {@code now()} in its expressions.
 *
 * @param value reads no column, unless it is a comparison
 * @param compares whether the value compares an expression of the columns, on the left, with one of {@code now()}
 */
public record Timed(Node input, Expression value, boolean compares, String name) implements Node.Unary {
    @Override
    public List<Column> added() {
        return List.of(new Column(name, value.type()));
    }
}
