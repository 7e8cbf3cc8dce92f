package dev.millrace.sql.expression;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Call;
import dev.millrace.sql.plan.Expression.Literal;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Describes how a value of one row moves while {@code now()} advances. Each constant promises less than those before it. */
public enum Trend {
    /** The value is constant, or it rises or falls with the clock. */
    LINEAR,
    /** The same, but for jumps of a few days at most, since months differ in length and time zones have summer time. */
    JUMPING,
    /** The value never changes its direction, but for such jumps. The direction may differ from row to row. */
    MONOTONIC,
    UNKNOWN;

    private static final Set<ValueType> STAMPS = Set.of(ValueType.TIMESTAMP, ValueType.LOCAL_TIMESTAMP);

    /** Returns whether a value is a comparison whose changes {@link NextChange} can find. */
    public static boolean isPredictable(Expression value) {
        return value instanceof Call call && call.function().matches("[<>]=?|=|<>") && ofDifference(call) != UNKNOWN;
    }

    /** Returns whether a call itself causes jumps. */
    static boolean jumps(Call call) {
        return switch (call.function()) {
            case "age", "timezone" -> true;
            case "+", "-" -> isPoint(call) && call.arguments().stream().anyMatch(Trend::mayHaveMonths);
            default -> false;
        };
    }

    private static Trend of(Expression value) {
        if (!(value instanceof Call call) || call.equals(Now.CALL) || !Now.isReadBy(call)) {
            return LINEAR;
        }
        ValueType kind = call.type().kind();
        if (!isPoint(call) && !Types.widens(kind, ValueType.INTERVAL) && !Types.widens(kind, ValueType.FLOAT64)) {
            return UNKNOWN;
        }
        List<Expression> arguments = call.arguments();
        List<Expression> timed = arguments.stream().filter(Now::isReadBy).toList();
        if (jumps(call)) {
            return timed.size() == 1
                            && isPoint(timed.getFirst())
                            && of(timed.getFirst()).compareTo(JUMPING) <= 0
                    ? JUMPING
                    : UNKNOWN;
        }
        Trend monotonic = timed.size() == 1 && of(timed.getFirst()) != UNKNOWN ? MONOTONIC : UNKNOWN;
        return switch (call.function()) {
            case "coalesce", "case" -> weakest(timed); // A condition that reads the time is UNKNOWN.
            case "+", "-" -> ofDifference(call);
            case "cast" -> keepsPace(arguments.getFirst(), call) ? weakest(timed) : monotonic;
            case "*", "date", "floor", "ceil", "ceiling" -> monotonic;
            case "/", "round", "trunc" -> Now.isReadBy(arguments.getFirst()) ? monotonic : UNKNOWN;
            case "least", "greatest" -> mayHaveMonths(call) ? UNKNOWN : monotonic;
            case "date_trunc" -> arguments.size() == 2 ? monotonic : UNKNOWN;
            case "extract", "date_part" -> isLeadingField(arguments.get(0), arguments.get(1)) ? monotonic : UNKNOWN;
            default -> UNKNOWN;
        };
    }

    /** Two values that both move may overtake each other any number of times, unless they are linear. */
    private static Trend ofDifference(Call call) {
        Trend trend = weakest(call.arguments());
        return trend == LINEAR
                        || call.arguments().stream().filter(Now::isReadBy).count() == 1
                ? trend
                : UNKNOWN;
    }

    private static Trend weakest(List<Expression> values) {
        return values.stream().map(Trend::of).max(Comparator.naturalOrder()).orElse(LINEAR);
    }

    private static boolean keepsPace(Expression from, Call cast) {
        return cast.type().kind() == ValueType.INTERVAL
                || (STAMPS.contains(cast.type().kind())
                        && cast.type().scale() >= from.type().scale());
    }

    /** Other fields, such as the hour, go round. */
    private static boolean isLeadingField(Expression unit, Expression value) {
        return unit instanceof Literal name
                && value instanceof Call call
                && switch (TimeFields.unit(String.valueOf(name.text()))) {
                    case "epoch" -> true;
                    case "year" -> isPoint(call) || call.function().equals("age");
                    case "day" ->
                        call.function().equals("-") && call.arguments().stream().allMatch(Trend::isPoint);
                    default -> false;
                };
    }

    private static boolean isPoint(Expression value) {
        return Types.widens(value.type().kind(), ValueType.TIMESTAMP);
    }

    private static boolean mayHaveMonths(Expression value) {
        return value.type().kind() == ValueType.INTERVAL
                && !(Evaluators.of(value) instanceof Evaluators.Constant(Object span)
                        && span != null
                        && Interval.of(span).months() == 0);
    }
}
