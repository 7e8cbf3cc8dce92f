package dev.millrace.sql.planner.optimize;

import static dev.millrace.sql.planner.algebra.Expressions.arguments;
import static dev.millrace.sql.planner.algebra.Expressions.call;
import static dev.millrace.sql.planner.algebra.Expressions.concat;
import static dev.millrace.sql.planner.algebra.Expressions.isCall;
import static dev.millrace.sql.planner.algebra.Expressions.isConstant;
import static dev.millrace.sql.planner.algebra.Expressions.isKey;
import static dev.millrace.sql.planner.algebra.Expressions.only;
import static dev.millrace.sql.planner.algebra.Expressions.references;
import static dev.millrace.sql.planner.algebra.Expressions.within;
import static dev.millrace.sql.planner.algebra.Expressions.without;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.expression.Evaluators;
import dev.millrace.sql.expression.ExpressionText;
import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.expression.Now;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Call;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.Timed;
import dev.millrace.sql.planner.algebra.Expressions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the parts of expressions that read {@code now()}, and gives each a node of its own. */
final class TimedValues {

    private static final Set<ValueType> EXACT =
            Set.of(ValueType.TIMESTAMP, ValueType.LOCAL_TIMESTAMP, ValueType.DURATION, ValueType.DECIMAL);

    private TimedValues() {}

    /** Returns the largest parts that a {@link Timed} can compute from one of some inputs. */
    static List<Expression> in(List<? extends Expression> values, List<List<Reference>> inputs) {
        List<Expression> parts = new ArrayList<>();
        for (Expression value : only(values, Now::isReadBy)) {
            boolean fits = Now.isPresent(value)
                    || (comparisonOf(value) != null && inputs.stream().anyMatch(input -> within(value, input)));
            parts.addAll(fits ? List.of(value) : in(arguments(value), inputs));
        }
        return parts.stream().distinct().toList();
    }

    /** Adds a column for each such part of some values. */
    static PlacedValues addTo(PlacedValues input, List<? extends Expression> values) {
        PlacedValues result = input;
        for (Expression part : without(in(values, List.of(List.copyOf(references(values)))), input.values())) {
            Expression comparison = comparisonOf(part);
            Expression value = input.withoutTime().resolve(comparison == null ? part : comparison);
            String text = ExpressionText.of(value, input.node().columns());
            if (comparison == null && !Now.changesRarely(value)) {
                throw new SqlException(
                        text
                                + " would change every row each second: write a test such as at > now() - interval '1 day', or use current_date or date_trunc('hour', now())");
            }
            result = new PlacedValues(
                    new Timed(result.node(), value, comparison != null, "(" + text + ")"),
                    concat(result.values(), List.of(part)));
        }
        return result;
    }

    /** Reads the column of a part. Its node gives null for a row that fails, so the failing value is computed again here, where CASE can guard it. */
    static Expression read(Expression part, Reference column, List<? extends Expression> columns) {
        Expression comparison = comparisonOf(part);
        if (comparison == null || !Evaluators.mayFail(arguments(comparison).get(0))) {
            return column;
        }
        return call(
                "case",
                call("is not null", PlacedValues.resolve(arguments(comparison).get(0), columns)),
                column);
    }

    /** Returns a condition with the columns on its left and the time on its right; null if it has no such form. */
    private static @Nullable Expression comparisonOf(Expression value) {
        if (!isCall(value, "=", "<>", "<", "<=", ">", ">=") || Now.isPresent(value)) {
            return null;
        }
        String operator = ((Call) value).function();
        String mirrored = switch (operator) {
            case "<", "<=" -> operator.replace('<', '>');
            case ">", ">=" -> operator.replace('>', '<');
            default -> operator;
        };
        Expression left = arguments(value).get(0);
        Expression right = arguments(value).get(1);
        if (Now.isReadBy(left)) {
            return Now.isReadBy(right) ? null : comparisonOf(call(mirrored, right, left));
        } else if (Now.isPresent(right)) {
            return isKey(left.type()) && left.type().members().isEmpty() ? value : null;
        }
        Expression solved = solve(left, operator, right);
        return solved == null ? null : comparisonOf(solved);
    }

    /** Rewrites {@code known operator timed} by one step, to isolate {@code now()} on one side. Returns null for months and floats, whose arithmetic is not reversible. */
    private static @Nullable Expression solve(Expression known, String operator, Expression timed) {
        List<Expression> parts = arguments(timed);
        if (isCall(timed, "extract", "date_part")
                && "epoch".equals(Expressions.valueOf(parts.get(0)))
                && parts.get(1).type().kind() == ValueType.DURATION) {
            return call(operator, call("*", Functions.interval("1 second"), known), parts.get(1));
        } else if (!isCall(timed, "-")
                || parts.size() != 2
                || parts.stream().allMatch(Now::isReadBy)
                || parts.stream().noneMatch(Now::isPresent)
                || !concat(parts, List.of(known)).stream()
                        .allMatch(part -> EXACT.contains(part.type().kind()))) {
            return null;
        }
        Expression end = parts.get(0);
        Expression start = parts.get(1);
        // A constant goes to the time, so that no row can fail in the sum.
        return Now.isPresent(end) == isConstant(known)
                ? call(operator, start, call("-", end, known))
                : call(operator, call("+", start, known), end);
    }
}
