package dev.millrace.pipeline.operate.maintenance;

import static dev.millrace.pipeline.operate.maintenance.ScrubSchedule.PAUSE_MS_MIN;
import static dev.millrace.pipeline.operate.maintenance.ScrubSchedule.ROWS_MAX;
import static dev.millrace.pipeline.operate.maintenance.ScrubSchedule.TABLES_MAX;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScrubScheduleTest {
    private static final String SINK = "report";
    private static final Map<String, Long> ORDERS = Map.of("orders", 5L);
    private static final long DAY_MS = 86_400_000;

    private final ScrubSchedule schedule = new ScrubSchedule(0);

    @Test
    void the_first_round_waits_for_a_pause() {
        assertThat(schedule.isDue(PAUSE_MS_MIN - 1)).isFalse();
        assertThat(schedule.isDue(PAUSE_MS_MIN)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "1, 100, 2000, 30000",
        "40, 0, 2000, 40000",
        "2050, 0, 2000, 200000",
        "10, 90000, 2000, 100000",
        "1, 100, 20000, 100000"
    })
    void the_pause_after_a_round_grows_with_its_work(int tables, int records, long tookMs, long pauseMs) {
        schedule.choose(SINK, smallTables(tables), 0);
        IntStream.range(0, records).forEach(_ -> schedule.onRecord());
        schedule.onRound(0, tookMs, Set.of(SINK));

        assertThat(schedule.isDue(tookMs + pauseMs - 1)).isFalse();
        assertThat(schedule.isDue(tookMs + pauseMs)).isTrue();
    }

    @Test
    void the_work_of_a_round_does_not_count_for_the_next() {
        schedule.choose(SINK, smallTables(TABLES_MAX), 0);
        schedule.onRound(0, 0, Set.of(SINK));
        schedule.onRound(DAY_MS, DAY_MS, Set.of(SINK));

        assertThat(schedule.isDue(DAY_MS + PAUSE_MS_MIN)).isTrue();
    }

    @Test
    void a_large_table_is_left_out() {
        assertThat(schedule.choose(SINK, Map.of("events", ROWS_MAX + 1, "orders", ROWS_MAX), 0))
                .containsExactly("orders");
    }

    @Test
    void tables_take_turns_when_their_rows_exceed_a_round() {
        Map<String, Long> rows = Map.of("a", ROWS_MAX, "b", ROWS_MAX / 2, "c", ROWS_MAX / 2);

        assertThat(List.of(round(rows, 0), round(rows, DAY_MS), round(rows, 2 * DAY_MS)))
                .containsExactly(Set.of("a"), Set.of("b", "c"), Set.of("a"));
    }

    @Test
    void a_large_table_has_fewer_turns_than_a_small_one() {
        Map<String, Long> rows = Map.of("large", 60_000L, "small", 100L);

        assertThat(List.of(round(rows, 0), round(rows, 299_000), round(rows, 300_000)))
                .containsExactly(Set.of("large", "small"), Set.of("small"), Set.of("large", "small"));
    }

    @Test
    void many_small_tables_are_each_scrubbed_before_any_is_repeated() {
        Map<String, Long> rows = smallTables(2 * TABLES_MAX);

        List<String> scrubbed = new ArrayList<>(round(rows, 0));
        assertThat(scrubbed).hasSize(TABLES_MAX);
        scrubbed.addAll(round(rows, PAUSE_MS_MIN));

        assertThat(scrubbed).containsExactlyInAnyOrderElementsOf(rows.keySet());
    }

    @Test
    void a_table_that_differs_again_and_again_waits_longer_each_time() {
        List<Long> scrubbedAtMs = new ArrayList<>();
        for (long nowMs = 0; nowMs < DAY_MS; nowMs += PAUSE_MS_MIN) {
            if (!schedule.choose(SINK, ORDERS, nowMs).isEmpty()) {
                schedule.onUnconfirmed(SINK, "orders", nowMs);
                scrubbedAtMs.add(nowMs);
            }
        }

        assertThat(scrubbedAtMs).containsExactly(0L, 30_000L, 330_000L, 3_330_000L, 33_330_000L);
    }

    @Test
    void a_table_that_is_equal_again_gets_its_usual_turns() {
        schedule.onUnconfirmed(SINK, "orders", 0);
        schedule.onUnconfirmed(SINK, "orders", 0);
        schedule.onEqual(SINK, "orders", 5, 0);
        schedule.onUnconfirmed(SINK, "orders", 0);

        assertThat(schedule.choose(SINK, ORDERS, PAUSE_MS_MIN)).containsExactly("orders");
    }

    @Test
    void a_deleted_sink_leaves_no_pause_to_its_successor() {
        schedule.onUnconfirmed(SINK, "orders", 0);
        schedule.onRound(0, 0, Set.of());

        assertThat(schedule.choose(SINK, ORDERS, 0)).containsExactly("orders");
    }

    private static Map<String, Long> smallTables(int count) {
        return IntStream.range(0, count).boxed().collect(Collectors.toMap(i -> "t" + i, _ -> 1L));
    }

    private Set<String> round(Map<String, Long> rows, long nowMs) {
        Set<String> chosen = schedule.choose(SINK, rows, nowMs);
        chosen.forEach(topic -> schedule.onEqual(SINK, topic, rows.get(topic), nowMs));
        return chosen;
    }
}
