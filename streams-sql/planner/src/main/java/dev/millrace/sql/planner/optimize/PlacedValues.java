package dev.millrace.sql.planner.optimize;

import static dev.millrace.sql.planner.algebra.Expressions.and;
import static dev.millrace.sql.planner.algebra.Expressions.map;
import static dev.millrace.sql.planner.algebra.Expressions.references;
import static dev.millrace.sql.planner.algebra.Expressions.replace;
import static dev.millrace.sql.planner.algebra.Expressions.zip;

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
        List<Reference> used = List.copyOf(references(List.of(value)));
        return replace(
                value,
                zip(
                        used,
                        map(
                                used,
                                variable -> new Reference(
                                        Objects.checkIndex(columns.indexOf(variable), columns.size()),
                                        variable.type()))));
    }

    PlacedValues filter(List<Expression> conditions) {
        return conditions.isEmpty() ? this : new PlacedValues(new Node.Filter(node, resolve(and(conditions))), values);
    }

    /** Returns a node with exactly these columns. Two projections become one, unless that repeats a computation. */
    Node project(List<? extends Expression> wanted, List<String> names) {
        Node input = node;
        List<Expression> computed = map(wanted, this::resolve);
        if (node instanceof Node.Project below
                && (computed.stream().allMatch(Reference.class::isInstance)
                        || below.values().stream().allMatch(Reference.class::isInstance))) {
            Map<Expression, Expression> definitions = zip(columnsOf(below), below.values());
            computed = map(computed, value -> replace(value, definitions));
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
