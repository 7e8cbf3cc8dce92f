package dev.millrace.sql.optimize;

import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Index;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.Recursion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets joins read rows where they are stored anyway. A side of a join gets an {@link Index} in two cases:
 *
 * <ul>
 *   <li>its rows come from a table or an aggregate that has the join's key, or
 *   <li>several joins look the same rows up by the same key.
 * </ul>
 *
 * <p>Projections between the index and the join are computed again for each row that is looked up, and so are filters above a table or an aggregate.
 */
final class SharedIndexes {

    /** Rows, and the columns by which a join looks them up. */
    private record Keyed(Node rows, List<Integer> keys) {}

    private final boolean isOneTask;
    private final Set<Node> inLoops;

    /** The number of sides that could share an index. */
    private final Map<Keyed, Integer> readers = new HashMap<>();

    private SharedIndexes(SequencedSet<Node> nodes, boolean isOneTask) {
        this.isOneTask = isOneTask;
        this.inLoops = Recursion.loopsAmong(nodes);
        for (Node node : nodes) {
            for (int input = 0; input < node.inputs().size(); input++) {
                if (node instanceof Join join && mayReadIndex(join, input) && !matchesNulls(join)) {
                    readers.merge(originOf(join, input, false), 1, Integer::sum);
                }
            }
        }
    }

    /** @param isOneTask whether all state is in one partition, so that a table's store is in the task of each join */
    static List<Node> add(List<Node> roots, boolean isOneTask) {
        return PlanRewrite.of(roots, new SharedIndexes(Node.inOrder(roots), isOneTask)::replace);
    }

    private Replacement replace(Node node, List<Replacement> replacements) {
        List<Node> inputs = new ArrayList<>();
        for (Replacement input : replacements) {
            inputs.add(node instanceof Join join ? withIndex(join, inputs.size(), input.node()) : input.node());
        }
        return Replacement.of(NodeCopy.on(node, inputs));
    }

    /** Returns the replacement of one side, with an index below it if that saves a copy of its rows. */
    private Node withIndex(Join join, int input, Node replacement) {
        if (!mayReadIndex(join, input)) {
            return replacement;
        }
        Node side = join.inputs().get(input);
        Keyed filtered = originOf(join, input, true);
        if (isStoredByKey(filtered, isOneTask && !join.preserves(input))) {
            return insert(filtered, false, side, replacement);
        }
        Keyed origin = originOf(join, input, false);
        return !matchesNulls(join) && readers.getOrDefault(origin, 0) > 1
                ? insert(origin, true, side, replacement)
                : replacement;
    }

    /** Goes down a side and its replacement together, and puts an index above the given rows. */
    private static Node insert(Keyed place, boolean stored, Node side, Node replacement) {
        return side.equals(place.rows)
                ? new Index(replacement, place.keys, stored)
                : NodeCopy.on(
                        replacement,
                        List.of(insert(
                                place,
                                stored,
                                side.inputs().getFirst(),
                                replacement.inputs().getFirst())));
    }

    /** With a condition, a side that is a result by itself stores the number of partners with each row. */
    private boolean mayReadIndex(Join join, int input) {
        return !join.lookup()
                && join.interval() == null
                && (join.condition() == null || !join.preserves(input))
                && !inLoops.contains(join);
    }

    /** A stored index has no rows with a null in their key. */
    private static boolean matchesNulls(Join join) {
        return join.keys().stream().anyMatch(Join.Key::nullsMatch);
    }

    /**
     * @param mayBePrefix whether the key may be only the first columns of an aggregate's groups. That needs all groups in one task, and a side that the
     *     join does not preserve, since an outer join releases a held load by whole keys
     */
    private boolean isStoredByKey(Keyed origin, boolean mayBePrefix) {
        if (origin.rows instanceof Node.Scan(var table)) {
            List<String> names = origin.keys.stream()
                    .map(table.columns()::get)
                    .map(Column::name)
                    .toList();
            return isOneTask && table.changing() && !names.isEmpty() && names.equals(table.key());
        }
        return origin.rows instanceof Aggregate aggregate
                && !origin.keys.isEmpty()
                && origin.keys.equals(Replacement.upTo(origin.keys.size()))
                && (origin.keys.size() == aggregate.groups().size()
                        || (mayBePrefix
                                && origin.keys.size() < aggregate.groups().size()));
    }

    /** Follows the key of one side down through the projections that pass it on, and maybe through filters. */
    private static Keyed originOf(Join join, int input, boolean passesFilters) {
        var origin = new Keyed(join.inputs().get(input), join.keysOf(input));
        for (Keyed below = origin; below != null; below = inInput(below, passesFilters)) {
            origin = below;
        }
        return origin;
    }

    private static @Nullable Keyed inInput(Keyed keyed, boolean passesFilters) {
        if (keyed.rows instanceof Node.Filter(Node input, Expression condition)) {
            return passesFilters && !condition.callsUserCode() ? new Keyed(input, keyed.keys) : null;
        } else if (keyed.rows instanceof Node.Project(Node input, var values, var _)
                && values.stream().noneMatch(Expression::callsUserCode)) {
            List<Integer> keys = keyed.keys.stream()
                    .map(key -> values.get(key) instanceof Expression.Reference(int column, var _) ? column : -1)
                    .toList();
            return keys.contains(-1) ? null : new Keyed(input, keys);
        }
        return null;
    }
}
