package dev.millrace.sql.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.sql.expression.Environment;
import dev.millrace.sql.expression.Evaluator;
import dev.millrace.sql.expression.Evaluators;
import dev.millrace.sql.expression.NextChange;
import dev.millrace.sql.plan.Expression.Call;
import dev.millrace.sql.plan.Timed;
import dev.millrace.streams.record.UnfitValueException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NextChangeTest {
    private static final Tables TABLES = new Tables().with("t", "at timestamptz", false);
    private static final long HOUR_MS = Duration.ofHours(1).toMillis();

    /** The ends of months, a leap day, and the changes of summer time. */
    private static final List<Instant> TIMES = Stream.of(
                    "2023-12-31T18:00:00Z",
                    "2024-01-01T00:00:00Z",
                    "2024-01-20T06:00:00Z",
                    "2024-01-30T23:00:00Z",
                    "2024-02-01T12:00:00Z",
                    "2024-02-20T00:00:00Z",
                    "2024-02-29T09:00:00Z",
                    "2024-03-30T01:00:00Z",
                    "2024-10-26T00:00:00Z")
            .map(Instant::parse)
            .toList();

    private static Call comparison(String condition) {
        return TABLES.plan("SELECT at FROM t WHERE " + condition).nodes().stream()
                .filter(Timed.class::isInstance)
                .map(node -> (Call) ((Timed) node).value())
                .filter(call -> call.function().equals(Timed.UNTIL))
                .map(call -> (Call) call.arguments().getFirst())
                .findFirst()
                .orElseThrow();
    }

    private static Object answer(Evaluator comparison, Instant at, long nowMs) {
        try {
            return comparison.evaluate(new Object[] {at, Instant.ofEpochMilli(nowMs)});
        } catch (UnfitValueException e) {
            return "fails";
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "extract(day FROM now() - at) = 30",
                "extract(day FROM at - now()) >= 2",
                "age(now(), at) < interval '30 days'",
                "age(now(), at) > interval '2 months'",
                "age(now(), at) <> interval '40 days 5 hours'",
                "age(at, now()) < interval '30 days 12 hours'",
                "extract(day FROM now() - interval '1 month' - at) > 0",
                "extract(epoch FROM now() AT TIME ZONE 'Europe/Berlin' - at) / 3600 > 26.5",
                "(extract(epoch FROM now() - at) * 1000)::int > 5000"
            })
    void the_answer_is_the_same_until_the_next_change_from_whenever_it_is_asked(String condition) {
        Call comparison = comparison(condition);
        Evaluator evaluator = Evaluators.of(comparison, (now, none) -> row -> row[1]);
        var next = new NextChange(comparison, Environment.NONE);
        for (Instant at : TIMES) {
            Object[] row = {at};
            long changeMs = 0;
            for (int hours = -35 * 24; hours < 65 * 24; hours++) {
                long nowMs = at.toEpochMilli() + hours * HOUR_MS - HOUR_MS / 4;
                if (nowMs >= changeMs) {
                    changeMs = next.after(row, nowMs);
                } else if (hours % 97 == 0) {
                    assertThat(next.after(row, nowMs))
                            .as("%s after %d hours", at, hours)
                            .isEqualTo(changeMs);
                }
                assertThat(answer(evaluator, at, changeMs - 1))
                        .as("%s after %d hours", at, hours)
                        .isEqualTo(answer(evaluator, at, nowMs));
            }
        }
    }

    /** The age counts a month as 30 days, and borrows the 28 days of the row's February. */
    @Test
    void an_age_that_falls_back_at_the_end_of_a_month_changes_three_times() {
        var next = new NextChange(comparison("age(now(), at) >= interval '41 days'"), Environment.NONE);
        Object[] row = {Instant.parse("2023-02-20T00:00:00Z")};
        List<String> changes = new ArrayList<>();
        for (long timeMs = next.after(row, 0); timeMs != NextChange.NEVER; timeMs = next.after(row, timeMs)) {
            changes.add(Instant.ofEpochMilli(timeMs).toString());
        }

        assertThat(changes).containsExactly("2023-03-31T00:00:00Z", "2023-04-01T00:00:00Z", "2023-04-03T00:00:00Z");
    }
}
