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
import dev.millrace.sql.expression.Trend;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Call;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.Timed;
import dev.millrace.sql.planner.algebra.Expressions;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the parts of expressions that read {@code now()}, and adds the nodes that follow the time for them. */
final class TimedValues {

    /** The ways to follow the time, from the cheapest on. */
    private enum Way {
        /** A node computes the part itself: a value that changes rarely, or a comparison that sorts the rows. */
        COLUMN,
        /** A comparison for which each row can be told its next change. */
        UNTIL,
        /** Any other part uses the time of the last tick. */
        TICK
    }

    private static final Set<ValueType> EXACT =
            Set.of(ValueType.TIMESTAMP, ValueType.LOCAL_TIMESTAMP, ValueType.DURATION, ValueType.DECIMAL);

    private TimedValues() {}

    /** Returns the parts that a {@link Timed} can serve from one of some inputs. */
    static List<Expression> in(List<? extends Expression> values, List<List<Reference>> inputs) {
        return values.stream()
                .filter(Now::isReadBy)
                .flatMap(value -> partsOf(value, inputs).stream())
                .distinct()
                .toList();
    }

    /** A value that needs the tick uses it throughout, so {@code CASE WHEN due < now() THEN now() - due END} is never negative. */
    private static List<Expression> partsOf(Expression value, List<List<Reference>> inputs) {
        boolean isOfOneInput = inputs.stream().anyMatch(input -> within(value, input));
        if (Now.isPresent(value) || (isOfOneInput && comparisonOf(value) != null)) {
            return List.of(value);
        }
        List<Expression> parts = in(arguments(value), inputs);
        return isCall(value, "and", "or", "not") || !needTick(parts) ? parts : List.of(isOfOneInput ? value : Now.CALL);
    }

    private static boolean needTick(List<Expression> parts) {
        return parts.stream().anyMatch(part -> wayOf(part) == Way.TICK);
    }

    private static Way wayOf(Expression part) {
        if (Now.isPresent(part)) {
            return Now.changesRarely(part) ? Way.COLUMN : Way.TICK;
        }
        return comparisonOf(part) != null ? Way.COLUMN : Trend.isPredictable(part) ? Way.UNTIL : Way.TICK;
    }

    /** Returns whether a join's condition can have the exact time only if it is tested on the pairs, after the join. */
    static boolean needsPairs(Expression condition, List<Reference> left, List<Reference> right) {
        return needTick(in(List.of(condition), List.of(left, right)))
                && !needTick(in(List.of(condition), List.of(concat(left, right))));
    }

    /** Adds the columns for the parts of some values. All parts with a tick share one, and so do all that wait for a change. */
    static PlacedValues addTo(PlacedValues input, List<? extends Expression> values) {
        List<Expression> parts = only(
                without(in(values, List.of(List.copyOf(references(values)))), input.values()),
                part -> timeOf(part, input.values()) == null);
        PlacedValues result = input;
        for (Expression part : only(parts, part -> wayOf(part) == Way.COLUMN)) {
            Expression comparison = comparisonOf(part);
            Expression value = input.withoutTime().resolve(comparison == null ? part : comparison);
            String name = "(" + ExpressionText.of(value, input.node().columns()) + ")";
            result = result.with(new Timed(result.node(), value, comparison != null, name), part);
        }
        result = addTime(result, Timed.UNTIL, only(parts, part -> wayOf(part) == Way.UNTIL), "now()");
        return addTime(result, Timed.TICK, only(parts, part -> wayOf(part) == Way.TICK), "tick");
    }

    private static PlacedValues addTime(PlacedValues input, String function, List<Expression> parts, String name) {
        if (parts.isEmpty()) {
            return input;
        }
        // If every row needs the time, the node reads no column to tell.
        List<Expression> deciding = parts.stream().anyMatch(Now::isPresent) ? List.of(Now.CALL) : parts;
        Expression value = input.withoutTime().resolve(new Call(function, deciding, Now.CALL.type()));
        return input.with(new Timed(input.node(), value, false, name), new Call(function, parts, Now.CALL.type()));
    }

    /** Returns the column that stands for {@code now()} in a part; null if there is none. */
    static @Nullable Expression timeOf(Expression part, List<? extends Expression> columns) {
        return columns.stream()
                .filter(column -> isCall(column, Timed.TICK, Timed.UNTIL)
                        && arguments(column).contains(part))
                .findFirst()
                .orElse(null);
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
