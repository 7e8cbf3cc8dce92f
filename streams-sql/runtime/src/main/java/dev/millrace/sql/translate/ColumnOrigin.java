package dev.millrace.sql.translate;

import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.Recursion;
import dev.millrace.sql.plan.Session;
import dev.millrace.sql.plan.Window;
import org.jspecify.annotations.Nullable;

/**
 * The node that makes a column, which later nodes only pass on.
 *
 * @param sides an L or an R for each join on the way, which tells apart two uses of one node
 * @param grouped whether an aggregate is on the way
 */
record ColumnOrigin(Node node, int column, String sides, boolean grouped) {

    static ColumnOrigin of(Node node, int column) {
        var origin = new ColumnOrigin(node, column, "", false);
        for (ColumnOrigin earlier = origin; earlier != null; earlier = earlier.inInput()) {
            origin = earlier;
        }
        return origin;
    }

    /** Returns the column in the node's input, or null if the node makes it. */
    @Nullable
    ColumnOrigin inInput() {
        if (node instanceof Node.Project project) {
            return project.values().get(column) instanceof Expression.Reference read
                    ? new ColumnOrigin(project.input(), read.column(), sides, grouped)
                    : null;
        } else if (node instanceof Aggregate aggregate) {
            return column < aggregate.groups().size()
                    ? new ColumnOrigin(aggregate.input(), aggregate.groups().get(column), sides, true)
                    : null;
        } else if (node instanceof Join join) {
            int width = join.left().columns().size();
            return column < width
                    ? new ColumnOrigin(join.left(), column, sides + "L", grouped)
                    : new ColumnOrigin(join.right(), column - width, sides + "R", grouped);
        }
        return node instanceof Node.Unary unary
                        && !(node instanceof Recursion.Levels)
                        && column < unary.input().columns().size()
                ? new ColumnOrigin(unary.input(), column, sides, grouped)
                : null;
    }

    boolean isWindowBound() {
        return node instanceof Window
                || node instanceof Session
                || (node instanceof Node.Union
                        && node.inputs().stream()
                                .allMatch(input -> of(input, column).isWindowBound()));
    }

    /** Returns whether each of two columns follows from the other: they are the same, or the bounds of one window. */
    static boolean areTwins(Node node, int one, int other) {
        ColumnOrigin first = of(node, one);
        ColumnOrigin second = of(node, other);
        return first.sides.equals(second.sides)
                && (first.column == second.column || first.node instanceof Window)
                && first.node.equals(second.node);
    }
}
