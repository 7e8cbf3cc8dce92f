package dev.millrace.sql.optimize;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.expression.Evaluators;
import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.Recursion;
import dev.millrace.sql.plan.SqlType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Aggregates one side of a join before the join, which then stores a row for each key instead of all rows. */
final class EarlyAggregation {

    /** Each early aggregate has its own store and its own join. More aggregates than this share the join as it is. */
    private static final int AGGREGATES_MAX = 4;

    /** Each projection between a join and its aggregate may multiply the size of the expressions. */
    private static final int PROJECTIONS_MAX = 2;

    private static final Set<ValueType> NO_KEYS = Set.of(ValueType.JSON, ValueType.MAP, ValueType.INTERVAL);

    /** The number of aggregates that a node's rows lead to. It is above the limit if something else needs the rows. */
    private final Map<Node, Integer> aggregates = new HashMap<>();

    private final Map<Node, Node> replacements = new HashMap<>();
    private final Function<Node, List<List<Integer>>> uniqueKeys;
    private final Set<Node> inLoops;

    private EarlyAggregation(List<Node> roots, Function<Node, List<List<Integer>>> uniqueKeys) {
        SequencedSet<Node> nodes = Node.inOrder(roots);
        this.uniqueKeys = uniqueKeys;
        this.inLoops = Recursion.loopsAmong(nodes);
        roots.forEach(root -> aggregates.put(root, AGGREGATES_MAX + 1));
        for (Node node : nodes.reversed()) {
            int count = switch (node) {
                case Aggregate _ -> 1;
                case Node.Project _, Join _ -> Math.min(AGGREGATES_MAX + 1, aggregates.getOrDefault(node, 0));
                default -> AGGREGATES_MAX + 1;
            };
            node.inputs().forEach(input -> aggregates.merge(input, count, Integer::sum));
        }
    }

    static List<Node> apply(List<Node> roots, Function<Node, List<List<Integer>>> uniqueKeys) {
        return roots.stream()
                .map(new EarlyAggregation(roots, uniqueKeys)::replace)
                .toList();
    }

    /** Works from the top, since an early aggregate may itself go before a further join. */
    private Node replace(Node node) {
        Node known = replacements.get(node);
        if (known == null) {
            Node split = node instanceof Aggregate aggregate ? split(aggregate) : node;
            known = NodeCopy.on(
                    split, split.inputs().stream().map(this::replace).toList());
            replacements.put(node, known);
        }
        return known;
    }

    private Node split(Aggregate aggregate) {
        Node below = aggregate.input();
        List<Expression> values = Replacement.columnsOf(below);
        for (int level = 0; level < PROJECTIONS_MAX && below instanceof Node.Project project; level++) {
            values = values.stream()
                    .map(value -> value.replacing(read -> project.values().get(read.column())))
                    .toList();
            below = project.input();
        }
        if (below instanceof Join join
                && isPlain(join)
                && aggregates.getOrDefault(join, 0) <= AGGREGATES_MAX
                && aggregate.calls().stream()
                        .noneMatch(call -> call.distinct() || call.kind().needsAllValues())) {
            for (int input = 0; input < 2; input++) {
                var split = new Split(aggregate, values, join, input);
                if (split.savesRows() && !join.dependsOnEventTime()) {
                    return split.inTwoSteps();
                }
            }
        }
        return aggregate;
    }

    private boolean isPlain(Join join) {
        return join.kind() != Join.Kind.SEMI
                && join.kind() != Join.Kind.ANTI
                && !join.lookup()
                && join.condition() == null
                && !join.keys().isEmpty()
                && !inLoops.contains(join);
    }

    /** A group would merge 1.0 with 1.00, and 0 with -0, which later expressions can tell apart. */
    private static boolean isGroupable(SqlType type) {
        return type.hasOneForm() && !NO_KEYS.contains(type.kind());
    }

    /** Returns true only for a value that is null if all its columns are. */
    private static boolean isStrict(Expression value) {
        return value instanceof Reference
                || (value instanceof Expression.Call call
                        && call.function().matches("[-+*]|[<=>]+|cast|date_trunc")
                        && call.arguments().stream().anyMatch(EarlyAggregation::isStrict));
    }

    /** An aggregate, and the side of its join that might be aggregated first. Expressions read the columns of the join. */
    private final class Split {

        private final Aggregate aggregate;
        private final Join join;
        private final int input;
        private final Node side;
        private final int firstColumn;

        /** The input columns of the aggregate. */
        private final List<Expression> values;

        /** The groups of the early aggregate, with the join's key first. */
        private final List<Expression> groups;

        private final List<Expression> measured;

        Split(Aggregate aggregate, List<Expression> values, Join join, int input) {
            this.aggregate = aggregate;
            this.values = values;
            this.join = join;
            this.input = input;
            this.side = join.inputs().get(input);
            this.firstColumn = input == 0 ? 0 : join.left().columns().size();
            List<Expression> columns = Replacement.columnsOf(join);
            this.groups = Stream.concat(
                            join.keysOf(input).stream().map(key -> columns.get(firstColumn + key)),
                            aggregate.groups().stream().map(values::get).flatMap(this::earlyPartsOf))
                    .distinct()
                    .toList();
            this.measured = aggregate.calls().stream()
                    .flatMap(call -> Stream.of(call.argument(), call.filter()))
                    .filter(Objects::nonNull)
                    .map(values::get)
                    .distinct()
                    .toList();
        }

        /**
         * A row without a partner must not fail, so a value that may fail is computed behind the join. So is {@code coalesce(x, 1)} on the side that
         * an outer join pads: the join would make it null for a missing row, where the query gives 1.
         */
        private boolean isEarly(Expression value) {
            return value.columns().allMatch(this::isOwn)
                    && Evaluators.isHarmless(value)
                    && (!isPadded() || isStrict(value));
        }

        private boolean isPadded() {
            return join.preserves(1 - input);
        }

        private boolean isOwn(Reference read) {
            return read.column() >= firstColumn
                    && read.column() < firstColumn + side.columns().size();
        }

        private Stream<? extends Expression> earlyPartsOf(Expression group) {
            return isEarly(group) ? Stream.of(group) : group.columns().filter(this::isOwn);
        }

        boolean savesRows() {
            List<Integer> grouped = groups.stream()
                    .map(group -> group instanceof Reference read ? read.column() - firstColumn : -1)
                    .toList();
            return measured.stream().allMatch(this::isEarly)
                    && groups.stream().map(Expression::type).allMatch(EarlyAggregation::isGroupable)
                    && uniqueKeys.apply(side).stream().noneMatch(grouped::containsAll);
        }

        Node inTwoSteps() {
            Join joined = joinWith(early());
            List<Expression> columns = Replacement.columnsOf(joined);
            int firstResult = firstColumn + groups.size();
            List<Expression> late = new ArrayList<>();
            aggregate.groups().forEach(group -> late.add(behindJoin(values.get(group), columns)));
            List<Aggregate.Call> totals = new ArrayList<>();
            for (Aggregate.Call call : aggregate.calls()) {
                Aggregate.Kind kind = call.kind() == Aggregate.Kind.COUNT ? Aggregate.Kind.SUM : call.kind();
                Expression partial = columns.get(firstResult + totals.size());
                boolean countsAllRows = call.argument() == null && call.filter() == null;
                late.add(
                        isPadded() && call.kind() == Aggregate.Kind.COUNT
                                ? orElse(partial, countsAllRows ? 1 : 0)
                                : partial);
                totals.add(new Aggregate.Call(kind, late.size() - 1, false, null, call.result(), null));
            }
            List<String> names = aggregate.columns().stream().map(Column::name).toList();
            var total = new Aggregate(
                    new Node.Project(joined, late, names),
                    Replacement.upTo(aggregate.groups().size()),
                    totals);
            return aggregate.groups().isEmpty() ? new Node.Project(total, withZeroCounts(total), names) : total;
        }

        private Aggregate early() {
            List<Expression> read =
                    Stream.concat(groups.stream(), measured.stream()).distinct().toList();
            Function<@Nullable Integer, @Nullable Integer> place =
                    column -> column == null ? null : read.indexOf(values.get(column));
            List<Column> columns = join.columns();
            var rows = new Node.Project(
                    side,
                    read.stream()
                            .map(value -> value.replacing(
                                    column -> new Reference(column.column() - firstColumn, column.type())))
                            .toList(),
                    read.stream()
                            .map(value -> value.columns()
                                    .map(column -> columns.get(column.column()).name())
                                    .findFirst()
                                    .orElse("value"))
                            .toList());
            return new Aggregate(
                    rows,
                    Replacement.upTo(groups.size()),
                    aggregate.calls().stream()
                            .map(call -> new Aggregate.Call(
                                    call.kind(),
                                    place.apply(call.argument()),
                                    false,
                                    place.apply(call.filter()),
                                    call.result(),
                                    null))
                            .toList());
        }

        private Join joinWith(Aggregate early) {
            List<Expression> own = Replacement.columnsOf(join)
                    .subList(firstColumn, firstColumn + side.columns().size());
            var replaced =
                    new Replacement(early, own.stream().map(groups::indexOf).toList());
            Replacement other = Replacement.of(join.inputs().get(1 - input));
            return (Join)
                    NodeCopy.onReplacements(join, input == 0 ? List.of(replaced, other) : List.of(other, replaced))
                            .node();
        }

        /** Returns a value in terms of the new join's columns. */
        private Expression behindJoin(Expression value, List<Expression> columns) {
            if (groups.contains(value)) {
                return columns.get(firstColumn + groups.indexOf(value));
            }
            int shift = input == 0 ? columns.size() - join.columns().size() : 0;
            return value.replacing(
                    read -> columns.get(isOwn(read) ? firstColumn + groups.indexOf(read) : read.column() + shift));
        }

        private static Expression orElse(Expression count, int otherwise) {
            return Functions.call(
                    "coalesce", List.of(count, new Expression.Literal(Integer.toString(otherwise), count.type())));
        }

        /** The sum of no counts is null, but the count of no rows is 0. */
        private List<Expression> withZeroCounts(Aggregate total) {
            List<Expression> results = new ArrayList<>(Replacement.columnsOf(total));
            for (int at = 0; at < results.size(); at++) {
                Expression result = results.get(at);
                if (aggregate.calls().get(at).kind() == Aggregate.Kind.COUNT) {
                    results.set(at, orElse(result, 0));
                }
            }
            return results;
        }
    }
}
