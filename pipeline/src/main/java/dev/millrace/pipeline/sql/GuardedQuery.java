package dev.millrace.pipeline.sql;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.expression.Evaluators;
import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.optimize.NodeCopy;
import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.Over;
import dev.millrace.sql.plan.Rank;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.plan.Timed;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** A query that leaves out the rows on which its expressions fail, and tells them apart. Such a row then does not stop its job. */
final class GuardedQuery {

    /** The rows on which the expressions of one node fail, and the text of their error. */
    record Failures(Node rows, Expression error) {}

    private final Set<Failures> failures = new LinkedHashSet<>();
    private final Node root;

    GuardedQuery(Node query) {
        this.root = guard(query);
    }

    Node root() {
        return root;
    }

    Set<Failures> failures() {
        return failures;
    }

    /** Windows of time and recursions stay as they are. */
    private Node guard(Node node) {
        return switch (node) {
            case Node.Filter(Node input, Expression condition) ->
                new Node.Filter(rowsFor(List.of(condition), input), condition);
            case Node.Project(Node input, var values, var names) ->
                new Node.Project(rowsFor(values, input), values, names);
            case Node.Unnest(Node input, Expression array, boolean outer) ->
                new Node.Unnest(rowsFor(List.of(array), input), array, outer);
            case Join join -> guardJoin(join);
            case Node.Union _, Aggregate _, Rank _, Over _, Timed _ ->
                NodeCopy.on(node, node.inputs().stream().map(this::guard).toList());
            default -> node;
        };
    }

    private Node guardJoin(Join join) {
        Node left = guard(join.left());
        Node right = guard(join.right());
        BiFunction<Join.Kind, @Nullable Expression, Node> joinOn =
                (kind, on) -> new Join(left, right, kind, join.keys(), on, join.interval(), join.lookup());
        Expression condition = join.condition();
        if (condition == null || !Evaluators.mayFail(condition)) {
            return joinOn.apply(join.kind(), condition);
        }
        Expression error = errorOf(List.of(condition));
        // AND and OR ignore the failure of one operand if another decides.
        Node pairs = joinOn.apply(Join.Kind.INNER, call("or", call("is not null", error), condition));
        Node matches = withoutFailures(pairs, error);
        return join.kind() == Join.Kind.INNER
                ? matches
                : joinOn.apply(join.kind(), call("and", call("is null", error), condition));
    }

    /** Returns the rows of an input for which all these values can be computed. */
    private Node rowsFor(List<Expression> values, Node input) {
        List<Expression> fallible = values.stream().filter(Evaluators::mayFail).toList();
        return fallible.isEmpty() ? guard(input) : withoutFailures(guard(input), errorOf(fallible));
    }

    private Node withoutFailures(Node rows, Expression error) {
        failures.add(new Failures(new Node.Filter(rows, call("is not null", error)), error));
        return new Node.Filter(rows, call("is null", error));
    }

    private static Expression errorOf(List<Expression> values) {
        return new Expression.Call("error of", values, SqlType.of(ValueType.STRING));
    }

    private static Expression call(String function, Expression... arguments) {
        return Functions.call(function, List.of(arguments));
    }
}
