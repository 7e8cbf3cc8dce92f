package dev.millrace.sql.translate;

import dev.millrace.sql.expression.ExpressionText;
import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Frame;
import dev.millrace.sql.plan.Index;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.Over;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.Rank;
import dev.millrace.sql.plan.Recursion;
import dev.millrace.sql.plan.Session;
import dev.millrace.sql.plan.Table;
import dev.millrace.sql.plan.Timed;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Shows a plan as a tree, with the state of each node and the bound on its size. */
public final class Explanation {

    private static final String INDENT = "  ";

    private final UniqueKeys keys = new UniqueKeys(false);
    private final Changes changes;
    private final Set<Node> inLoops;
    private final Set<Node> growing = new HashSet<>();
    private final Set<Node> shown = new HashSet<>();
    private final StringBuilder text = new StringBuilder();

    private Explanation(QueryPlan plan) {
        this.changes = new Changes(new EventTimes(plan));
        this.inLoops = Recursion.loopsAmong(plan.nodes());
        for (Node node : plan.nodes()) {
            if (grows(node)) {
                growing.add(node);
            }
        }
    }

    public static String of(QueryPlan plan) {
        var explanation = new Explanation(plan);
        plan.views().forEach(explanation::add);
        List<String> ticking = plan.views().stream()
                .filter(view -> new QueryPlan(List.of(view), null, 1)
                        .nodes().stream().anyMatch(node -> node instanceof Timed timed && timed.ticks()))
                .map(view -> view.result().name())
                .toList();
        if (!ticking.isEmpty()) {
            explanation.text.append("\nEach tick of now() rewrites ").append(String.join(", ", ticking));
        }
        return explanation.text.toString().strip();
    }

    private void add(QueryPlan.View view) {
        Table result = view.result();
        text.append('\n')
                .append(result.name())
                .append(" (")
                .append(NodeText.list(
                        result.columns(), column -> column.name() + " " + ExpressionText.of(column.type())))
                .append("): ")
                .append(result.changing() ? "a table" : "events")
                .append(result.key().isEmpty() ? "" : " with the key " + String.join(", ", result.key()))
                .append(
                        ResultTranslator.needsRowIds(view)
                                ? "  [keeps an id for each row; " + bound(view.root()) + "]"
                                : "")
                .append('\n');
        add(view.root(), INDENT);
    }

    private void add(Node node, String indent) {
        boolean first = shown.add(node);
        String state = first ? stateOf(node) : "as above";
        text.append(indent)
                .append(NodeText.of(node))
                .append(state == null ? "" : "  [" + state + "]")
                .append('\n');
        if (first) {
            node.inputs().forEach(input -> add(input, indent + INDENT));
        }
    }

    private @Nullable String stateOf(Node node) {
        if (node instanceof Node.Scan scan) {
            return scan.table().changing() ? "keeps these columns of each row" : null;
        } else if (node instanceof Join join) {
            String state = join.lookup() ? "keeps the second input; " + bound(join.right()) : stateOfSides(join);
            String cost = join.keys().isEmpty()
                    ? "can be expensive: without an equality, each row meets every row of the other input"
                    : "can be expensive: the condition is tested for all pairs of rows with equal keys";
            return comparesManyPairs(join) ? (state == null ? "" : state + "; ") + cost : state;
        } else if (node instanceof Index index) {
            return index.stored()
                    ? keeps("all rows, once for several joins", node)
                    : "finds the rows that its input keeps";
        } else if (node instanceof Aggregate aggregate) {
            boolean retracts = changes.retracts(aggregate.input());
            boolean hasValues = aggregate.calls().stream()
                    .anyMatch(call -> (call.kind() == Aggregate.Kind.MIN || call.kind() == Aggregate.Kind.MAX)
                            ? retracts
                            : call.distinct() || call.kind() == Aggregate.Kind.STRING_AGG);
            if (aggregate.calls().stream().anyMatch(call -> call.orderedSet() != null)) {
                return keeps("all values", node);
            }
            return hasValues
                    ? keeps("each distinct value", node)
                    : aggregate.groups().isEmpty() ? "keeps one row" : keeps("a row for each group", node);
        } else if (node instanceof Timed timed && timed.ticks()) {
            return keeps("the rows that need the time", node) + "; can be expensive: each tick rewrites them";
        } else if (node instanceof Timed timed
                && timed.value() instanceof Expression.Call call
                && call.function().equals(Timed.UNTIL)) {
            return "keeps each row until its answer has changed for the last time";
        } else if (node instanceof Timed timed) {
            return new TimedTranslator(timed).forgets()
                    ? "keeps each row until its time has passed"
                    : keeps("all rows", node)
                            + (timed.compares() ? "" : "; can be expensive: each new value reaches all rows");
        } else if (node instanceof Recursion.Levels levels) {
            return (levels.distinct() ? "keeps all rows; " : "")
                    + "can be expensive: a change reaches all rows that follow from it";
        } else if (node instanceof Over over) {
            return keeps("all rows", node) + costOf(over);
        } else if (node instanceof Rank rank) {
            return changes.retracts(rank.input())
                    ? keeps("all rows", node)
                    : rank.groups().isEmpty() ? "keeps the best rows" : keeps("the best rows of each group", node);
        }
        return node instanceof Session ? keeps("all rows", node) : null;
    }

    /** Names the rows that one change may reach, unless they are its neighbours. */
    private static String costOf(Over over) {
        List<Frame> frames = over.calls().stream().map(Over.Call::frame).toList();
        boolean later = frames.stream().anyMatch(frame -> frame.start() == null || frame.unit() == Frame.Unit.MONTHS);
        boolean earlier = frames.stream().anyMatch(frame -> frame.end() == null || frame.unit() == Frame.Unit.MONTHS);
        String which = later && earlier ? "" : later ? "later " : "earlier ";
        return later || earlier ? "; can be expensive: a change may reach all " + which + "rows of its partition" : "";
    }

    /** An interval of time narrows the search as a key does, and an input with a single row for each key makes few pairs. */
    private boolean comparesManyPairs(Join join) {
        return (join.keys().isEmpty() || join.condition() != null)
                && join.interval() == null
                && IntStream.of(0, 1)
                        .noneMatch(input -> keys.keysOf(join.inputs().get(input)).stream()
                                .anyMatch(join.keysOf(input)::containsAll));
    }

    private @Nullable String stateOfSides(Join join) {
        boolean keepsLeft = JoinTranslator.indexOf(join, 0, changes.times(), inLoops) == null;
        boolean keepsRight = JoinTranslator.indexOf(join, 1, changes.times(), inLoops) == null;
        if (keepsLeft == keepsRight) {
            return keepsLeft ? keeps("both inputs", join) : null;
        }
        return keepsLeft
                ? "keeps the first input; " + bound(join.left())
                : "keeps the second input; " + bound(join.right());
    }

    private String keeps(String what, Node node) {
        return "keeps " + what + "; "
                + (changes.times().expires(node) ? "bounded by grace" : bound(new Node.Union(node.inputs())));
    }

    private String bound(Node rows) {
        return grows(rows) ? "grows without a bound" : "bounded by the tables";
    }

    private boolean grows(Node node) {
        if (node instanceof Node.Scan scan) {
            return !scan.table().changing();
        }
        if (node instanceof Node.Filter filter && keepsRecentRows(filter.condition(), filter.input())) {
            return false;
        }
        boolean isLimited =
                (node instanceof Aggregate aggregate && aggregate.groups().isEmpty())
                        || (node instanceof Rank rank && rank.groups().isEmpty());
        return !isLimited && node.inputs().stream().anyMatch(growing::contains);
    }

    private static boolean keepsRecentRows(Expression condition, Node input) {
        if (condition instanceof Expression.Reference column) {
            return ColumnOrigin.of(input, column.column()).node() instanceof Timed timed
                    && new TimedTranslator(timed).forgets()
                    && !((Expression.Call) timed.value()).function().contains("<");
        }
        return condition instanceof Expression.Call call
                && call.function().equals("and")
                && call.arguments().stream().anyMatch(part -> keepsRecentRows(part, input));
    }
}
