package dev.millrace.pipeline.operate.rewind;

import static dev.millrace.pipeline.operate.rewind.ScrubSchedule.PAUSE_MS_MIN;
import static dev.millrace.pipeline.operate.rewind.ScrubSchedule.ROWS_MAX;
import static dev.millrace.pipeline.operate.rewind.ScrubSchedule.TABLES_MAX;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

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

    @Test
    void one_slow_round_does_not_delay_the_next() {
        schedule.onRound(30_000, 33_000, Set.of(SINK));

        assertThat(schedule.isDue(33_000 + PAUSE_MS_MIN - 1)).isFalse();
        assertThat(schedule.isDue(33_000 + PAUSE_MS_MIN)).isTrue();
    }

    @Test
    void slow_rounds_take_one_percent_of_the_time() {
        long workMs = 0;
        for (long nowMs = 0; nowMs < DAY_MS; nowMs += 1_000) {
            if (schedule.isDue(nowMs)) {
                schedule.onRound(nowMs, nowMs + 2_000, Set.of(SINK));
                workMs += 2_000;
            }
        }

        assertThat(workMs).isBetween(DAY_MS / 101, DAY_MS / 99);
    }

    @Test
    void a_large_table_is_left_out() {
        assertThat(schedule.choose(SINK, Map.of("events", ROWS_MAX + 1, "orders", ROWS_MAX), 0))
                .containsExactly("orders");
    }

    @Test
    void tables_take_turns_when_their_rows_exceed_a_round() {
        Map<String, Long> rows = Map.of("a", ROWS_MAX, "b", ROWS_MAX / 2, "c", ROWS_MAX / 2);

        assertThat(List.of(round(rows, 1), round(rows, 2), round(rows, 3)))
                .containsExactly(Set.of("a"), Set.of("b", "c"), Set.of("a"));
    }

    @Test
    void many_small_tables_are_each_scrubbed_before_any_is_repeated() {
        Map<String, Long> rows =
                IntStream.range(0, 2 * TABLES_MAX).boxed().collect(Collectors.toMap(i -> "t" + i, _ -> 1L));

        List<String> scrubbed = new ArrayList<>(round(rows, 1));
        assertThat(scrubbed).hasSize(TABLES_MAX);
        scrubbed.addAll(round(rows, 2));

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
        schedule.onEqual(SINK, "orders", 0);
        schedule.onUnconfirmed(SINK, "orders", 0);

        assertThat(schedule.choose(SINK, ORDERS, PAUSE_MS_MIN)).containsExactly("orders");
    }

    @Test
    void a_deleted_sink_leaves_no_pause_to_its_successor() {
        schedule.onUnconfirmed(SINK, "orders", 0);
        schedule.onRound(0, 0, Set.of());

        assertThat(schedule.choose(SINK, ORDERS, 0)).containsExactly("orders");
    }

    private Set<String> round(Map<String, Long> rows, long nowMs) {
        Set<String> chosen = schedule.choose(SINK, rows, nowMs);
        chosen.forEach(topic -> schedule.onEqual(SINK, topic, nowMs));
        return chosen;
    }
}
