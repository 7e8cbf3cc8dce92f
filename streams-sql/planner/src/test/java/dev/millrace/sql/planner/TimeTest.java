package dev.millrace.sql.planner;

import static dev.millrace.sql.planner.TimedQueries.GRACE_MS;
import static dev.millrace.sql.planner.TimedQueries.START;
import static dev.millrace.sql.planner.TimedQueries.plan;
import static dev.millrace.sql.planner.TimedQueries.tumble;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.planner.TimedQueries.Event;
import dev.millrace.sql.planner.TimedQueries.Pair;
import dev.millrace.sql.translate.Explanation;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TimeTest {

    private static final String SUMS = "SELECT window_start, sum(amount) AS amount FROM " + tumble("clicks")
            + " GROUP BY window_start, window_end";

    static List<Pair> pairs() {
        return TimedQueries.ALL;
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void loses_no_event_within_the_grace_period(Pair pair) {
        var random = new Random(1);
        List<Event> events = TimedQueries.events(random, 300);
        try (var query = new QueryDriver(plan(pair.timed(), GRACE_MS, 1, false))) {
            for (Event event : events) {
                query.put(event.table(), event.id(), event.row());
                disturb(query, random);
            }
            query.endInput();

            assertThat(query.rows("result"))
                    .isNotEmpty()
                    .containsExactlyInAnyOrderElementsOf(TimedQueries.expected(pair, events));
        }
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void corrects_results_for_ever_without_a_grace_period(Pair pair) {
        var random = new Random(2);
        var events = new ArrayList<>(TimedQueries.events(random, 250));
        Collections.shuffle(events, random);
        var present = new ArrayList<Event>();
        try (var query = new QueryDriver(plan(pair.timed(), null, 2, true))) {
            for (Event event : events) {
                present.add(event);
                query.put(event.table(), event.id(), event.row());
                if (random.nextInt(4) == 0) {
                    Event gone = present.remove(random.nextInt(present.size()));
                    query.delete(gone.table(), gone.id());
                }
                disturb(query, random);
            }
            query.commit();

            assertThat(query.rows("result")).containsExactlyInAnyOrderElementsOf(TimedQueries.expected(pair, present));
        }
    }

    private static void disturb(QueryDriver query, Random random) {
        switch (random.nextInt(60)) {
            case 0 -> query.crash();
            case 1 -> query.rebalance();
            case 2, 3, 4, 5, 6, 7 -> query.commit();
            default -> {}
        }
    }

    private static void click(QueryDriver query, long second, long amount) {
        query.put("clicks", second, new Event("clicks", second, 1L, START.plusSeconds(second), amount).row());
        query.commit();
    }

    @Test
    void sends_a_window_once_when_its_grace_period_has_passed() {
        try (var query = new QueryDriver(plan(SUMS, GRACE_MS, 1, false))) {
            click(query, 12, 100);
            click(query, 1, 1);
            assertThat(query.rows("result")).isEmpty();

            click(query, 13, 100);
            click(query, 9, 10);

            assertThat(query.rows("result")).containsExactly(List.of(START, 1L));
            assertThat(query.driver.counters().droppedLate.sum()).isOne();
        }
    }

    @Test
    void a_clock_that_is_hours_ahead_makes_no_other_event_late() {
        try (var query = new QueryDriver(plan(SUMS, GRACE_MS, 1, false))) {
            for (long second : List.of(1L, 9 * 3_600L, 65L, 2L, 13L)) {
                query.put(
                        "clicks",
                        second,
                        new Event("clicks", second, 1L, START.plusSeconds(second), 1L).row(),
                        START.plusSeconds(20).toEpochMilli());
                query.commit();
            }

            assertThat(query.rows("result")).containsExactly(List.of(START, 2L));
        }
    }

    @Test
    void idle_input_closes_its_last_window_and_can_go_on() {
        try (var query = new QueryDriver(plan(SUMS, GRACE_MS, 1, false), Map.of(), 1, Duration.ofSeconds(30))) {
            query.driver.advanceWallClockTime(Duration.between(Instant.EPOCH, START));
            click(query, 1, 1);
            query.driver.advanceWallClockTime(Duration.ofSeconds(29));
            assertThat(query.rows("result")).isEmpty();

            query.driver.advanceWallClockTime(Duration.ofSeconds(2));
            query.commit();
            assertThat(query.rows("result")).containsExactly(List.of(START, 1L));

            query.crash();
            click(query, 2, 10);
            click(query, 11, 100);
            query.endInput();
            assertThat(query.rows("result")).containsExactly(List.of(START, 1L), List.of(START.plusSeconds(10), 100L));
        }
    }

    @Test
    void a_window_closes_with_its_median_and_its_subtotals() {
        String sql =
                "SELECT who, percentile_cont(0.5) WITHIN GROUP (ORDER BY amount), mode() WITHIN GROUP (ORDER BY amount) FROM "
                        + tumble("clicks") + " GROUP BY window_end, ROLLUP (who)";
        try (var query = new QueryDriver(plan(sql, GRACE_MS, 1, false))) {
            for (long amount = 0; amount < 20; amount++) {
                click(query, 1, amount);
            }
            assertThat(query.rows("result")).isEmpty();

            click(query, 13, 0);
            assertThat(query.rows("result"))
                    .containsExactlyInAnyOrder(List.of(1L, 9.5, 0L), Arrays.asList(null, 9.5, 0L));
        }
    }

    @Test
    void takes_either_bound_of_a_window_as_the_key() {
        assertThat(plan(SUMS, null, 1, false).views().get(0).result().key()).containsExactly("window_start");
    }

    @Test
    void enriches_an_event_with_the_row_of_its_moment() {
        try (var query = new QueryDriver(plan(
                "SELECT c.id, p.amount FROM clicks c LEFT JOIN people FOR SYSTEM_TIME AS OF now() p ON p.id = c.who",
                null,
                1,
                false))) {
            query.put("people", 1L, Map.of("id", 1L, "amount", 5L));
            click(query, 1, 0);
            query.delete("people", 1L);
            click(query, 2, 0);

            assertThat(query.rows("result")).containsExactly(List.of(1L, 5L), Arrays.asList(2L, null));
        }
    }

    @Test
    void refuses_a_grace_period_that_it_could_not_keep() {
        assertThatThrownBy(() -> plan(SUMS, GRACE_MS, 1, true)).hasMessageContaining("its rows can change");
        assertThatThrownBy(() -> plan("SELECT count(*) FROM clicks", GRACE_MS, 1, false))
                .hasMessageContaining("grace has no effect");
        assertThatThrownBy(() -> plan(
                        "SELECT window_end, sum(p.amount) FROM " + tumble("clicks")
                                + " c JOIN people p ON p.id = c.who GROUP BY window_end",
                        GRACE_MS,
                        1,
                        false))
                .hasMessageContaining("FOR SYSTEM_TIME");
    }

    @Test
    void explains_which_state_grows() {
        assertThat(Explanation.of(plan(SUMS, null, 1, false))).contains("TUMBLE(ts, 10s)", "grows without a bound");
        assertThat(Explanation.of(plan(SUMS, null, 1, true))).contains("bounded by the tables");
        assertThat(Explanation.of(plan(SUMS, GRACE_MS, 1, false))).contains("bounded by grace");
    }

    @Test
    void reports_a_division_by_a_count_only_if_the_count_stays_zero() {
        try (var query = new QueryDriver(plan("SELECT 10 / count(*) AS share FROM clicks", null, 1, true))) {
            query.commit();
            click(query, 1, 0);
            query.driver.advanceWallClockTime(Duration.ofMinutes(1));
            query.commit();
            assertThat(query.rows("result")).containsExactly(List.of(10L));

            query.delete("clicks", 1L);
            query.commit();
            query.crash();
            query.driver.advanceWallClockTime(Duration.ofMinutes(1));

            assertThatThrownBy(query::commit).hasMessageContaining("zero");
        }
    }

    @Test
    void on_idle_input_a_local_time_goes_on_from_its_last_event() {
        QueryPlan plan = new Tables()
                .with("t", "at timestamp", false)
                .plan(
                        "SELECT count(*) FROM TUMBLE(TABLE t, DESCRIPTOR(at), interval '1 minute') GROUP BY window_end",
                        0L,
                        1);
        for (int hours : List.of(-5, 9)) {
            try (var query = new QueryDriver(plan, Map.of(), 1, Duration.ofSeconds(5))) {
                query.driver.advanceWallClockTime(Duration.between(Instant.EPOCH, START));
                for (int pause : List.of(10, 61)) {
                    assertThat(query.rows("result")).isEmpty();
                    query.put(
                            "t",
                            1L,
                            Map.of(
                                    "at",
                                    START.atOffset(ZoneOffset.ofHours(hours)).toLocalDateTime()));
                    query.commit();
                    query.driver.advanceWallClockTime(Duration.ofSeconds(pause));
                    query.commit();
                }
                assertThat(query.rows("result")).containsExactly(List.of(2L));
            }
        }
    }
}
