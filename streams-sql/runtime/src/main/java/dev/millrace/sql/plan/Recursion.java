package dev.millrace.sql.plan;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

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

    /** Returns the nodes that are part of a loop, given all nodes after their inputs. */
    public static Set<Node> loopsAmong(Set<Node> nodes) {
        Set<Node> inLoops = new HashSet<>();
        for (Node node : nodes) {
            if (node instanceof Levels
                    || (!(node instanceof Recursion) && node.inputs().stream().anyMatch(inLoops::contains))) {
                inLoops.add(node);
            }
        }
        return inLoops;
    }

    @Override
    public List<Column> columns() {
        return levels.columns();
    }

    @Override
    public List<Node> inputs() {
        return List.of(levels, next);
    }

    @Override
    public int hashCode() {
        return 31 + levels.hashCode();
    }
}
