package dev.millrace.sql.expression;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Call;
import dev.millrace.sql.plan.Expression.Literal;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.UserFunction;
import dev.millrace.streams.record.UnfitValueException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Turns an expression into a tree of closures. */
public final class Evaluators {

    private static final Set<String> NEVER_FAILING = Set.of(
            "and or not = <> < <= > >= in case coalesce nullif collate greatest least row field item array lower upper length"
                    .split(" "));

    private static final Set<ValueType> POINTS = Set.of(ValueType.DATE, ValueType.TIMESTAMP, ValueType.LOCAL_TIMESTAMP);

    record Constant(@Nullable Object value) implements Evaluator {
        @Override
        public @Nullable Object evaluate(@Nullable Object[] row) {
            return value;
        }
    }

    private Evaluators() {}

    public static Evaluator of(Expression expression) {
        return of(expression, Environment.NONE);
    }

    public static Evaluator of(Expression expression, Environment environment) {
        if (expression instanceof Call call) {
            return isExternal(call)
                    ? environment.evaluator(
                            call,
                            call.arguments().stream()
                                    .map(argument -> of(argument, environment))
                                    .toList())
                    : Overloads.evaluator(call, environment);
        }
        if (expression instanceof Literal literal) {
            return new Constant(TextInput.valueOf(literal));
        }
        int column = ((Reference) expression).column();
        return row -> row[column];
    }

    /** Returns false only if no row can make the expression fail. */
    public static boolean mayFail(Expression expression) {
        if (!(expression instanceof Call call) || Now.isPresent(call)) {
            return false;
        }
        if (ComparisonKeys.isSafe(call)) {
            // This comes before the test of constants, which would load a collation's library.
            return mayFail(call.arguments().get(0));
        }
        if (isConstant(call)) {
            return !(of(call) instanceof Constant);
        }
        List<Expression> arguments = call.arguments();
        boolean isSafe = switch (call.function()) {
            case "cast" -> Casting.keepsValue(arguments.get(0).type(), call.type());
            case "like", "ilike", "similar", "~", "~*" ->
                arguments.stream().skip(1).allMatch(Literal.class::isInstance);
            case "months of", "days of", "time of" -> true;
            default -> call.function().startsWith("is ") || NEVER_FAILING.contains(call.function());
        };
        return !isSafe || arguments.stream().anyMatch(Evaluators::mayFail);
    }

    /**
     * Returns whether a plan may compute a value also for rows that would never have reached it. Arithmetic of decimals never fails, and that of times
     * only beyond the year 294,000.
     */
    public static boolean isHarmless(Expression value) {
        if (!(value instanceof Call call) || !mayFail(call)) {
            return true;
        }
        boolean isOfTimes = isPoint(call) && call.arguments().stream().anyMatch(Evaluators::isPoint);
        boolean isSafe = switch (call.function()) {
            case "=", "<", "<=", ">", ">=" -> true;
            case "+", "-", "*" -> isOfTimes || call.type().kind() == ValueType.DECIMAL;
            case "date_trunc" ->
                call.arguments().size() == 2 && call.arguments().getFirst() instanceof Literal;
            case "cast" -> isOfTimes;
            default -> false;
        };
        return isSafe && call.arguments().stream().allMatch(Evaluators::isHarmless);
    }

    /** Returns whether a value is a date or a timestamp. */
    public static boolean isPoint(Expression value) {
        return POINTS.contains(value.type().kind());
    }

    private static boolean isExternal(Call call) {
        return call.equals(Now.CALL) || UserFunction.isId(call.function());
    }

    static boolean isConstant(Expression expression) {
        return expression instanceof Call call
                ? !isExternal(call) && call.arguments().stream().allMatch(Evaluators::isConstant)
                : expression instanceof Literal;
    }

    /** Computes a value once if its operands are constant. A failure is left to the rows that need the value. */
    static Evaluator folded(Evaluator evaluator, Evaluator... operands) {
        try {
            return areConstant(operands) ? new Constant(evaluator.evaluate(new Object[0])) : evaluator;
        } catch (UnfitValueException e) {
            return evaluator;
        }
    }

    static boolean areConstant(Evaluator[] operands) {
        return Arrays.stream(operands).allMatch(Constant.class::isInstance);
    }
}
