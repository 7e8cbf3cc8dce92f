package dev.millrace.sql.expression;

import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Call;
import dev.millrace.streams.plan.relation.Rows;
import dev.millrace.streams.record.UnfitValueException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the next millisecond at which a {@linkplain Trend#isPredictable predictable} comparison changes its answer for a row, by bisection. A
 * monotonic comparison that has the same answer at both ends of a span has it in between too. A failure counts as an answer of its own.
 * Jobs store rows under the result, so it must stay the same in later releases. Any thread.
 */
public final class NextChange {

    /** The end of the search, in the year 2248. */
    public static final long NEVER = 1L << 43;

    /** After this time, a value has made up for one {@linkplain Trend#JUMPING jump} against its direction. */
    private static final long JUMP_MS_MAX = Duration.ofDays(5).toMillis();

    /** Monotonic values that together decide the answer. */
    private final List<Evaluator> answers = new ArrayList<>();

    /** Values that change at each jump. */
    private final List<Evaluator> phases = new ArrayList<>();

    private final Environment environment;
    private long marginMs;

    public NextChange(Call comparison, Environment environment) {
        this.environment = environment;
        // An equality is false both before and after its time.
        for (String operator :
                comparison.function().matches("=|<>") ? List.of("<", ">") : List.of(comparison.function())) {
            add(answers, new Call(operator, comparison.arguments(), comparison.type()));
        }
        addParts(comparison);
    }

    private void addParts(Call call) {
        for (Expression argument : call.arguments()) {
            if (argument instanceof Call timed && Now.isReadBy(timed)) {
                addParts(timed);
                if (Trend.jumps(call)) {
                    addPhases(call, timed);
                } else if (call.function().equals("cast") && Types.isWhole(call.type())) {
                    // It overflows at both ends, so the sign must tell those apart.
                    add(answers, call("<", timed, Functions.number("0")));
                }
            }
        }
    }

    private void addPhases(Call jumping, Expression time) {
        marginMs += JUMP_MS_MAX;
        switch (jumping.function()) {
            case "age" -> {
                add(phases, call("extract", new Expression.Literal("month", Types.TEXT), jumping));
                add(phases, call("extract", new Expression.Literal("month", Types.TEXT), time));
            }
            case "timezone" -> add(phases, call("-", Functions.cast(jumping, time.type()), time));
            default -> add(phases, call("date", time));
        }
    }

    private static Expression call(String function, Expression... arguments) {
        return Functions.call(function, List.of(arguments));
    }

    private void add(List<Evaluator> evaluators, Expression value) {
        evaluators.add(Now.evaluator(value, environment));
    }

    /** Returns the time of the first change after a time, or {@link #NEVER}. */
    public long after(@Nullable Object[] row, long timeMs) {
        @Nullable Object[] timed = Rows.append(row, null);
        List<?> answer = valuesAt(answers, timed, timeMs);
        return search(timed, answer, timeMs, NEVER, holdsAt(answer, timed, NEVER));
    }

    /** Searches a span at whose start the row has the given answer. The flag tells whether it has that at the end too. */
    private long search(@Nullable Object[] row, List<?> answer, long fromMs, long toMs, boolean endsAlike) {
        if (toMs - fromMs <= 1) {
            return endsAlike ? NEVER : toMs;
        } else if (endsAlike && hidesNoChange(row, answer, fromMs, toMs)) {
            return NEVER;
        }
        long middleMs = (fromMs + toMs) / 2;
        long firstMs = search(row, answer, fromMs, middleMs, holdsAt(answer, row, middleMs));
        return firstMs == NEVER ? search(row, answer, middleMs, toMs, endsAlike) : firstMs;
    }

    /** A jump can change the answer and a later one restore it, unless the span is far from any change or has no jump. */
    private boolean hidesNoChange(@Nullable Object[] row, List<?> answer, long fromMs, long toMs) {
        return phases.isEmpty()
                || (toMs - fromMs <= JUMP_MS_MAX
                        && valuesAt(phases, row, fromMs).equals(valuesAt(phases, row, toMs)))
                || (holdsAt(answer, row, fromMs - marginMs) && holdsAt(answer, row, toMs + marginMs));
    }

    private boolean holdsAt(List<?> answer, @Nullable Object[] row, long timeMs) {
        return answer.equals(valuesAt(answers, row, timeMs));
    }

    private static List<?> valuesAt(List<Evaluator> evaluators, @Nullable Object[] row, long timeMs) {
        row[row.length - 1] = Instant.ofEpochMilli(timeMs);
        @Nullable Object[] values = new Object[evaluators.size()];
        for (int at = 0; at < values.length; at++) {
            try {
                values[at] = evaluators.get(at).evaluate(row);
            } catch (UnfitValueException thrownAgainWhereTheQueryHasIt) {
                values[at] = UnfitValueException.class;
            }
        }
        return Arrays.asList(values);
    }
}
