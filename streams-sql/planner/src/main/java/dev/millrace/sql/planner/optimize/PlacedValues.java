package dev.millrace.sql.planner.optimize;

import static dev.millrace.sql.planner.algebra.Expressions.and;
import static dev.millrace.sql.planner.algebra.Expressions.concat;
import static dev.millrace.sql.planner.algebra.Expressions.map;
import static dev.millrace.sql.planner.algebra.Expressions.only;
import static dev.millrace.sql.planner.algebra.Expressions.replace;
import static dev.millrace.sql.planner.algebra.Expressions.without;

import dev.millrace.sql.expression.Evaluators;
import dev.millrace.sql.expression.Now;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A node, and the value that each of its columns holds. */
record PlacedValues(Node node, List<? extends Expression> values) {

    int positionOf(Expression value) {
        return values.indexOf(value);
    }

    @Nullable
    Integer positionOrNull(@Nullable Expression value) {
        return value == null ? null : positionOf(value);
    }

    /** Returns an expression with positions in place of variables. */
    Expression resolve(Expression value) {
        return resolve(value, values);
    }

    static Expression resolve(Expression value, List<? extends Expression> columns) {
        if (value instanceof Reference) {
            return new Reference(Objects.checkIndex(columns.indexOf(value), columns.size()), value.type());
        } else if (Now.isReadBy(value) && columns.contains(value)) {
            return TimedValues.read(value, new Reference(columns.indexOf(value), value.type()), columns);
        }
        Expression time = Now.isReadBy(value) ? TimedValues.timeOf(value, columns) : null;
        if (time != null) {
            return resolve(replace(value, Map.of(Now.CALL, time)), columns);
        }
        return value instanceof Expression.Call call
                ? new Expression.Call(
                        call.function(), map(call.arguments(), part -> resolve(part, columns)), call.type())
                : value;
    }

    /** Returns a node that has one more column than this one. */
    PlacedValues with(Node longer, Expression added) {
        return new PlacedValues(longer, concat(values, List.of(added)));
    }

    /** Hides the columns that depend on the time. */
    PlacedValues withoutTime() {
        return new PlacedValues(
                node, map(values, value -> Now.isReadBy(value) ? new Reference(-1, value.type()) : value));
    }

    PlacedValues filter(List<Expression> conditions) {
        if (conditions.isEmpty()) {
            return this;
        }
        // A node for the time stores its rows, so safe conditions go before it.
        List<Expression> early = conditions.stream().anyMatch(Now::isReadBy)
                ? only(conditions, part -> !Now.isReadBy(part) && !Evaluators.mayFail(part))
                : List.of();
        PlacedValues input = TimedValues.addTo(filter(early), conditions);
        return new PlacedValues(
                new Node.Filter(input.node, input.resolve(and(without(conditions, early)))), input.values);
    }

    /** Returns a node with exactly these columns. Two projections become one, unless that repeats a computation. */
    Node project(List<? extends Expression> wanted, List<String> names) {
        PlacedValues timed = TimedValues.addTo(this, wanted);
        Node input = timed.node;
        List<Expression> computed = map(wanted, timed::resolve);
        if (input instanceof Node.Project below
                && (computed.stream().allMatch(Reference.class::isInstance)
                        || below.values().stream().allMatch(Reference.class::isInstance))) {
            computed = map(
                    computed, value -> value.replacing(read -> below.values().get(read.column())));
            input = below.input();
        }
        boolean same = computed.equals(columnsOf(input)) && names.equals(map(input.columns(), Column::name));
        return same ? input : new Node.Project(input, computed, names);
    }

    private static List<Expression> columnsOf(Node node) {
        List<Expression> columns = new ArrayList<>();
        node.columns().forEach(column -> columns.add(new Reference(columns.size(), column.type())));
        return columns;
    }
}
