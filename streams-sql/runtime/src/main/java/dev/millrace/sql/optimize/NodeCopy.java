package dev.millrace.sql.optimize;

import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Index;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.Over;
import dev.millrace.sql.plan.Rank;
import dev.millrace.sql.plan.Recursion;
import dev.millrace.sql.plan.Session;
import dev.millrace.sql.plan.Timed;
import dev.millrace.sql.plan.Window;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Copies a node onto other inputs, in which its columns may have other places. The columns of a join's inputs are numbered together. */
public final class NodeCopy {

    private final List<Node> inputs;
    private final IntUnaryOperator places;

    private NodeCopy(List<Node> inputs, IntUnaryOperator places) {
        this.inputs = inputs;
        this.places = places;
    }

    /** Returns a copy of a node on inputs with the same columns. */
    public static Node on(Node node, List<Node> inputs) {
        return new NodeCopy(inputs, IntUnaryOperator.identity()).copy(node);
    }

    /** Returns the replacement of a node, given those of its inputs. A union and a recursion need inputs with exactly their columns. */
    static Replacement onReplacements(Node node, List<Replacement> inputs) {
        List<Integer> below = new ArrayList<>();
        int width = 0;
        for (Replacement input : inputs) {
            int first = width;
            input.places().forEach(place -> below.add(place == Replacement.DROPPED ? place : first + place));
            width += input.node().columns().size();
        }
        Node copy = new NodeCopy(inputs.stream().map(Replacement::node).toList(), below::get).copy(node);
        int passed = passedColumns(node);
        List<Integer> places = new ArrayList<>(below.subList(0, passed));
        IntStream.range(passedColumns(copy), copy.columns().size()).forEach(places::add);
        return new Replacement(copy, places);
    }

    /** Returns the number of a node's first columns, which are those of its inputs. */
    static int passedColumns(Node node) {
        return switch (node) {
            case Node.Project _, Aggregate _ -> 0;
            case Node.Unary unary -> unary.input().columns().size();
            case Join join -> join.columns().size();
            default -> 0;
        };
    }

    /** Returns the columns of a node's inputs that the node itself looks at. */
    static BitSet columnsReadBy(Node node) {
        var read = new BitSet();
        new NodeCopy(node.inputs(), column -> {
                    read.set(column);
                    return column;
                })
                .copy(node);
        return read;
    }

    private Node copy(Node node) {
        return switch (node) {
            case Node.Scan _, Node.Values _ -> node;
            case Node.Union _ -> new Node.Union(inputs);
            case Recursion _ -> new Recursion((Recursion.Levels) inputs.getFirst(), inputs.getLast());
            case Join join -> copyJoin(join);
            case Node.Unary unary -> copyUnary(unary, inputs.getFirst());
        };
    }

    private Node copyUnary(Node.Unary node, Node input) {
        return switch (node) {
            case Node.Filter(var _, var condition) -> new Node.Filter(input, moved(condition));
            case Node.Project(var _, var values, var names) ->
                new Node.Project(input, values.stream().map(this::moved).toList(), names);
            case Node.Unnest(var _, var array, boolean outer) -> new Node.Unnest(input, moved(array), outer);
            case Index(var _, var keys, boolean stored) -> new Index(input, moved(keys), stored);
            case Aggregate(var _, var groups, var calls) ->
                new Aggregate(
                        input, moved(groups), calls.stream().map(this::moved).toList());
            case Rank(var _, var groups, var order, var kind, int first, int last, var column) ->
                new Rank(input, moved(groups), movedOrder(order), kind, first, last, column);
            case Over(var _, var groups, var order, var calls) ->
                new Over(
                        input,
                        moved(groups),
                        movedOrder(order),
                        calls.stream().map(this::moved).toList());
            case Window(var _, int time, long sizeMs, long slideMs, long offsetMs) ->
                new Window(input, places.applyAsInt(time), sizeMs, slideMs, offsetMs);
            case Session(var _, int time, var groups, long gapMs) ->
                new Session(input, places.applyAsInt(time), moved(groups), gapMs);
            case Timed(var _, var value, boolean compares, var name) -> new Timed(input, moved(value), compares, name);
            case Recursion.Levels(var _, var name, var id, boolean distinct) ->
                new Recursion.Levels(input, name, id, distinct);
        };
    }

    private Join copyJoin(Join join) {
        int formerWidth = join.left().columns().size();
        int width = inputs.getFirst().columns().size();
        IntUnaryOperator right = column -> places.applyAsInt(formerWidth + column) - width;
        Join.Interval interval = join.interval();
        return new Join(
                inputs.getFirst(),
                inputs.getLast(),
                join.kind(),
                join.keys().stream()
                        .map(key -> new Join.Key(
                                places.applyAsInt(key.left()), right.applyAsInt(key.right()), key.nullsMatch()))
                        .toList(),
                join.condition() == null ? null : moved(join.condition()),
                interval == null
                        ? null
                        : new Join.Interval(
                                places.applyAsInt(interval.left()),
                                right.applyAsInt(interval.right()),
                                interval.fromMs(),
                                interval.toMs()),
                join.lookup());
    }

    private Aggregate.Call moved(Aggregate.Call call) {
        return new Aggregate.Call(
                call.kind(),
                moved(call.argument()),
                call.distinct(),
                moved(call.filter()),
                call.result(),
                call.orderedSet());
    }

    private Over.Call moved(Over.Call call) {
        return new Over.Call(
                call.kind(),
                moved(call.argument()),
                call.nth(),
                call.frame(),
                moved(call.startValue()),
                moved(call.endValue()),
                call.result());
    }

    private List<Rank.Order> movedOrder(List<Rank.Order> order) {
        return order.stream()
                .map(by -> new Rank.Order(places.applyAsInt(by.column()), by.descending(), by.nullsFirst()))
                .toList();
    }

    private Expression moved(Expression value) {
        return value.replacing(read -> new Expression.Reference(places.applyAsInt(read.column()), read.type()));
    }

    private List<Integer> moved(List<Integer> columns) {
        return columns.stream().map(places::applyAsInt).toList();
    }

    private @Nullable Integer moved(@Nullable Integer column) {
        return column == null ? null : places.applyAsInt(column);
    }
}
