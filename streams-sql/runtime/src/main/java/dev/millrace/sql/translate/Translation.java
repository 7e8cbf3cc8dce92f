package dev.millrace.sql.translate;

import static java.util.Objects.requireNonNull;

import dev.millrace.sql.expression.Environment;
import dev.millrace.sql.expression.Evaluator;
import dev.millrace.sql.expression.Evaluators;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.Recursion;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.stage.Relation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A topology while it is built. Stores and topics are numbered in the order of the plan's nodes. */
final class Translation {

    final QueryPlan plan;
    final EventTimes times;
    final Changes changes;
    final Environment functions;

    private final Map<Node, Placed> built = new HashMap<>();
    private final Map<String, Integer> numbers = new HashMap<>();

    final Set<Node> inLoops;

    private final Set<Node> lookedUp;

    /** Whether the present node is in the loop of a recursion, which no topic may cut. */
    private boolean inLoop;

    Translation(QueryPlan plan, Environment functions) {
        this.functions = functions;
        this.plan = plan;
        this.times = new EventTimes(plan);
        this.changes = new Changes(times);
        this.inLoops = Recursion.loopsAmong(plan.nodes());
        this.lookedUp = Node.inOrder(plan.nodes().stream()
                .flatMap(node -> node instanceof Join join && join.lookup() ? Stream.of(join.right()) : Stream.empty())
                .toList());
    }

    void add(Node node, Supplier<Placed> rows) {
        inLoop = inLoops.contains(node);
        built.put(node, inLoop ? rows.get().by(List.of()) : rows.get());
        inLoop = false;
    }

    Evaluator evaluator(Expression value) {
        return Evaluators.of(value, functions);
    }

    Placed rowsOf(Node node) {
        return requireNonNull(built.get(node));
    }

    RelationStep.State state(String kind) {
        return RelationStep.State.named(next(kind), null);
    }

    /** Returns the state of a node that may expire. */
    RelationStep.State state(String kind, Node node) {
        return RelationStep.State.named(next(kind), times.expires(node) ? times.graceMs() : null)
                .withLocalTime(times.areLocal());
    }

    /** Returns the state of a step that keeps no rows but failing ones. It needs no store if its input has one. */
    RelationStep.State failures(String kind, Relation input) {
        return state(kind).keptBy(plan.revision() > 0 ? nearestStore(input) : null);
    }

    /** Returns the nearest node upstream in the same task that has a store. Jobs have data there, so the same plan must always lead to the same node. */
    static @Nullable PlanNode nearestStore(Relation rows) {
        return rows.node().lineage().stream()
                .filter(node -> node.step() instanceof RelationStep.Stateful step
                        && !step.stores().isEmpty())
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns whether a node may hold its results during a first load. State that expires can't. A loop needs its results at once, and so do
     * events that look them up.
     */
    boolean mayHoldLoad(Node node) {
        return plan.revision() > 0 && plan.graceMs() == null && !inLoops.contains(node) && !lookedUp.contains(node);
    }

    private String next(String kind) {
        return kind + "-" + numbers.merge(kind, 1, Integer::sum);
    }

    /** Returns a relation whose rows are in one task if they are equal in some columns. */
    Placed placeBy(Placed relation, List<Integer> columns) {
        return moves(relation, columns) ? exchange(relation, inLoop ? List.of() : columns, false) : relation;
    }

    /** Returns whether {@link #placeBy} needs a topic. */
    boolean moves(Placed relation, List<Integer> columns) {
        return plan.partitions() > 1 && !(inLoop ? List.<Integer>of() : columns).equals(relation.by());
    }

    Placed placeByAll(Placed relation, Node node) {
        return placeBy(
                relation, IntStream.range(0, node.columns().size()).boxed().toList());
    }

    Placed exchange(Placed relation, List<Integer> columns, boolean first) {
        if (plan.partitions() == 1) {
            return relation;
        }
        int partitions = columns.isEmpty() ? 1 : plan.partitions();
        return new Placed(
                Relation.exchange(next("exchange"), List.of(relation.rows()), array(columns), partitions, first)
                        .get(0),
                columns);
    }

    static int[] array(List<Integer> columns) {
        return columns.stream().mapToInt(Integer::intValue).toArray();
    }
}
