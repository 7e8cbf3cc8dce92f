package dev.millrace.sql.expression;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Call;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.streams.plan.relation.Rows;
import dev.millrace.streams.record.UnfitValueException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Builds and classifies the expressions of the present time. */
public final class Now {

    public static final Call CALL = new Call("now", List.of(), SqlType.of(ValueType.TIMESTAMP));

    /** The functions that are {@code now()} with a cast, and their types. */
    static final Map<String, String> TYPES = Map.of(
            "now",
            "timestamptz",
            "current_timestamp",
            "timestamptz",
            "transaction_timestamp",
            "timestamptz",
            "statement_timestamp",
            "timestamptz",
            "localtimestamp",
            "timestamp",
            "current_date",
            "date",
            "localtime",
            "time");

    private static final Set<ValueType> POINTS = Set.of(ValueType.DATE, ValueType.TIMESTAMP, ValueType.LOCAL_TIMESTAMP);
    private static final long SAMPLE_MINUTE_MS = 1_700_000_040_000L;

    private Now() {}

    public static boolean isReadBy(Expression value) {
        return value instanceof Call call
                && (call.equals(CALL) || call.arguments().stream().anyMatch(Now::isReadBy));
    }

    /** Returns whether a value depends on the time, and on no column. */
    public static boolean isPresent(Expression value) {
        return !readsColumn(value) && isReadBy(value);
    }

    private static boolean readsColumn(Expression value) {
        return value instanceof Call call
                ? call.arguments().stream().anyMatch(Now::readsColumn)
                : value instanceof Expression.Reference;
    }

    /** Returns a {@linkplain #isPresent present value} as a function of the time's milliseconds. */
    public static LongFunction<@Nullable Object> function(Expression present, Environment environment) {
        Evaluator evaluator = evaluator(present, environment);
        return timeMs -> evaluator.evaluate(new Object[] {Instant.ofEpochMilli(timeMs)});
    }

    /** Returns an evaluator for rows that have {@code now()} as a further, last column. */
    static Evaluator evaluator(Expression value, Environment environment) {
        return Evaluators.of(value, with(environment, row -> row[row.length - 1]));
    }

    /** Returns a test of whether computing a value gets as far as {@code now()}. For {@code coalesce(closed, now())}, it holds only for open rows. */
    public static Predicate<@Nullable Object[]> isNeededBy(Expression value, Environment environment) {
        Evaluator marking = Evaluators.of(value, with(environment, row -> {
            row[row.length - 1] = Instant.EPOCH;
            return Instant.EPOCH;
        }));
        return row -> {
            @Nullable Object[] marked = Rows.append(row, null);
            try {
                marking.evaluate(marked);
            } catch (UnfitValueException thrownAgainWhereTheQueryHasIt) {
                // The mark tells whether the failure came before the time was needed.
            }
            return marked[row.length] != null;
        };
    }

    private static Environment with(Environment environment, Evaluator now) {
        return (call, arguments) -> call.equals(CALL) ? now : environment.evaluator(call, arguments);
    }

    /** Returns whether a present value stays the same within a minute. One sample tells, since the answer decides only on a cost. */
    public static boolean changesRarely(Expression present) {
        LongFunction<@Nullable Object> value = function(present, Environment.NONE);
        try {
            return Objects.deepEquals(value.apply(SAMPLE_MINUTE_MS + 1_000), value.apply(SAMPLE_MINUTE_MS + 28_500));
        } catch (UnfitValueException onlyTheJobCanComputeIt) {
            return ((Call) present).arguments().stream().filter(Now::isReadBy).allMatch(Now::changesRarely);
        }
    }

    /**
     * Returns true only if a present value never falls. Local times fall when summer time ends, and "a month ago" falls at midnight before
     * March 31. The stored state of jobs depends on this answer, so it must stay the same in later releases.
     */
    public static boolean rises(Expression present) {
        if (!(present instanceof Call call) || !POINTS.contains(call.type().kind())) {
            return false;
        }
        List<Expression> arguments = call.arguments();
        return switch (call.function()) {
            case "now" -> true;
            case "cast", "date" -> rises(arguments.get(0));
            case "date_trunc" -> arguments.size() == 2 && !isReadBy(arguments.get(0)) && rises(arguments.get(1));
            case "+", "-" ->
                rises(arguments.get(0))
                        && !isReadBy(arguments.get(1))
                        && (arguments.get(0).type().kind() == ValueType.DATE
                                || arguments.get(1).type().kind() != ValueType.INTERVAL);
            default -> false;
        };
    }
}
