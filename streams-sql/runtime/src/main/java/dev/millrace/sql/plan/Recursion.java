package dev.millrace.sql.plan;

import java.util.List;

/**
 * The rows of WITH RECURSIVE. Their last column is their level, from 0.
 *
 * @param next reads the levels, and makes the rows of the level after each
 */
public record Recursion(Levels levels, Node next) implements Node {

    /**
     * The same rows, within the loop.
     *
     * @param input the first level
     * @param id tells apart recursions that begin alike
     * @param distinct whether a row is only in the first level that finds it
     */
    public record Levels(Node input, String name, String id, boolean distinct) implements Node.Unary {}

    /** Returns whether a node is part of a loop. */
    public static boolean encloses(Node node) {
        return node instanceof Levels
                || (!(node instanceof Recursion) && node.inputs().stream().anyMatch(Recursion::encloses));
    }

    @Override
    public List<Column> columns() {
        return levels.columns();
    }

    @Override
    public List<Node> inputs() {
        return List.of(levels, next);
    }
}
