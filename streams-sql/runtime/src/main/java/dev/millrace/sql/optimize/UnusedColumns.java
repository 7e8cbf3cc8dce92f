package dev.millrace.sql.optimize;

import static java.util.Objects.requireNonNull;

import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Index;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.Over;
import dev.millrace.sql.plan.Rank;
import dev.millrace.sql.plan.Recursion;
import dev.millrace.sql.plan.Session;
import dev.millrace.sql.plan.Timed;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Leaves out the columns that no root needs. A node computes those that any of its readers needs, and a reader that stores rows gets only its own.
 * As in PostgreSQL, a value that is left out can't fail.
 */
public final class UnusedColumns {

    /** The columns of each node that its readers need. */
    private final Map<Node, BitSet> needed = new HashMap<>();

    /** Each node without the work for its other columns, still on its former inputs. */
    private final Map<Node, Replacement> trimmed = new HashMap<>();

    private UnusedColumns() {}

    /** Returns roots with the same rows and columns. */
    public static List<Node> drop(List<Node> roots) {
        var pass = new UnusedColumns();
        roots.forEach(root -> pass.neededOf(root).set(0, root.columns().size()));
        Node.inOrder(roots).reversed().forEach(pass::passNeedsDown);
        return PlanRewrite.of(roots, pass::replace);
    }

    private BitSet neededOf(Node node) {
        return needed.computeIfAbsent(node, _ -> new BitSet());
    }

    private void passNeedsDown(Node node) {
        if (node instanceof Recursion || node instanceof Recursion.Levels) {
            neededOf(node).set(0, node.columns().size());
        }
        trimmed.put(node, trim(node, neededOf(node).stream().boxed().toList()));
        for (int input = 0; input < node.inputs().size(); input++) {
            needsOfInput(node, input).forEach(neededOf(node.inputs().get(input))::set);
        }
    }

    private static Replacement trim(Node node, List<Integer> wanted) {
        int passed = NodeCopy.passedColumns(node);
        List<Integer> own = wanted.stream().filter(column -> column >= passed).toList();
        return switch (node) {
            case Node.Scan(var table) ->
                Replacement.keeping(own, node, new Node.Scan(table.withColumns(pick(table.columns(), own, 0))));
            case Node.Project(var input, var values, var names) ->
                Replacement.keeping(own, node, new Node.Project(input, pick(values, own, 0), pick(names, own, 0)));
            case Aggregate(var input, var groups, var calls) ->
                keepingFirst(groups.size(), own, node, new Aggregate(input, groups, pick(calls, own, groups.size())));
            case Over _, Timed _
            when own.isEmpty() ->
                Replacement.keeping(
                        wanted, node, Replacement.projection(node.inputs().getFirst(), wanted));
            case Over(var input, var groups, var order, var calls) ->
                keepingFirst(passed, own, node, new Over(input, groups, order, pick(calls, own, passed)));
            case Rank(var input, var groups, var order, var kind, int first, int last, var _)
            when own.isEmpty() ->
                keepingFirst(passed, own, node, new Rank(input, groups, order, kind, first, last, null));
            default -> Replacement.of(node);
        };
    }

    /** Returns the items for some columns. The first item is for the given column. */
    private static <T> List<T> pick(List<T> items, List<Integer> columns, int firstColumn) {
        return columns.stream()
                .filter(column -> column >= firstColumn)
                .map(column -> items.get(column - firstColumn))
                .toList();
    }

    private static Replacement keepingFirst(int count, List<Integer> further, Node former, Node node) {
        return Replacement.keeping(
                Stream.concat(Replacement.upTo(count).stream(), further.stream())
                        .distinct()
                        .toList(),
                former,
                node);
    }

    private List<Integer> needsOfInput(Node node, int input) {
        if (node instanceof Node.Union || node instanceof Recursion) {
            return neededOf(node).stream().boxed().toList();
        }
        BitSet below = NodeCopy.columnsReadBy(requireNonNull(trimmed.get(node)).node());
        below.or(neededOf(node).get(0, NodeCopy.passedColumns(node)));
        int first = input == 0 ? 0 : node.inputs().getFirst().columns().size();
        return below.get(first, first + node.inputs().get(input).columns().size()).stream()
                .boxed()
                .toList();
    }

    private Replacement replace(Node node, List<Replacement> inputs) {
        Replacement own = requireNonNull(trimmed.get(node));
        List<Replacement> narrowed = IntStream.range(0, inputs.size())
                .mapToObj(at -> needsExactInput(own.node(), at)
                        ? inputs.get(at)
                                .only(needsOfInput(node, at), node.inputs().get(at))
                        : inputs.get(at))
                .toList();
        Replacement replacement = NodeCopy.onReplacements(own.node(), narrowed);
        if (node instanceof Node.Union) {
            return Replacement.keeping(needsOfInput(node, 0), node, replacement.node());
        }
        Node copy = replacement.node();
        boolean changesNothing = copy instanceof Node.Project project
                && project.equals(Replacement.projection(
                        project.input(),
                        Replacement.upTo(project.input().columns().size())));
        return own.then(changesNothing ? Replacement.of(copy.inputs().getFirst()) : replacement);
    }

    /** Returns whether a node stores the rows of an input, or needs the same columns from all inputs. */
    private static boolean needsExactInput(Node node, int input) {
        return switch (node) {
            case Index index -> index.stored();
            case Join join -> Index.below(join.inputs().get(input)) == null;
            case Rank _, Over _, Session _, Timed _, Node.Union _ -> true;
            default -> false;
        };
    }
}
