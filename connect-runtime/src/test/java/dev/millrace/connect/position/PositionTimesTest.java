package dev.millrace.connect.position;

import static dev.millrace.connect.position.TestPositions.first;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.position.TestPositions.Writer;
import dev.millrace.rows.contract.SourceTime;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PositionTimesTest {
    private final TestPositions log = new TestPositions();
    private final Writer shop = log.mirror("shop", "orders", "rates");
    private final Writer totals = log.job("totals");
    private PositionTimes times = new PositionTimes(log.image);

    private void beat(long ms) {
        shop.write(Heartbeats.of(new SourceTime(ms)));
    }

    private long timeAt(String topic, long offset) {
        return times.ofReader(ReadEnds.at(Map.of(first(topic), offset)))
                .get(topic.equals("totals") ? topic : "shop")
                .of(topic);
    }

    @Test
    void a_position_has_the_last_heartbeat_before_the_next_one() {
        for (long order = 1; order <= 9; order++) {
            shop.commit("orders");
            beat(order * 10);
            beat(order * 10 + 5);
        }

        assertThat(timeAt("orders", 0)).isEqualTo(SourceTime.UNKNOWN_MS);
        for (long offset = 1; offset <= 9; offset++) {
            assertThat(timeAt("orders", offset)).isEqualTo(offset * 10 + 5);
        }
    }

    @Test
    void a_view_ages_only_once_its_own_input_has_changed() {
        shop.commit("orders");
        totals.step("orders");
        shop.commit("rates");
        beat(10);
        assertThat(timeAt("totals", 1)).isEqualTo(10);

        shop.commit("orders");
        beat(20);

        assertThat(timeAt("totals", 1)).isEqualTo(10);
        assertThat(times.ofWriter("totals")).isEqualTo(new SourceTime(10));
    }

    @Test
    void a_view_keeps_its_time_while_its_new_rows_wait_for_the_sink() {
        shop.commit("orders");
        totals.step("orders");
        beat(10);
        shop.commit("orders");
        beat(20);

        totals.step("orders");

        assertThat(timeAt("totals", 1)).isEqualTo(10);
        assertThat(timeAt("totals", 2)).isEqualTo(20);
    }

    @Test
    void a_compared_table_passes_its_age_on_to_its_views() {
        shop.commit("orders", "rates");
        totals.step("orders", "rates");

        shop.write(Heartbeats.of(new SourceTime(20, Map.of("rates", 5L))));

        assertThat(timeAt("orders", 1)).isEqualTo(20);
        assertThat(timeAt("rates", 1)).isEqualTo(5);
        assertThat(times.ofWriter("totals")).isEqualTo(new SourceTime(20, Map.of("totals", 5L)));
    }

    @Test
    void a_new_table_has_no_time_before_its_rows_are_written() {
        log.loading.add("rates");
        shop.commit("orders");
        beat(10);
        assertThat(times.ofWriter("shop").of("rates")).isEqualTo(SourceTime.UNKNOWN_MS);

        log.loading.clear();
        shop.commit("rates");

        assertThat(timeAt("rates", 0)).isEqualTo(SourceTime.UNKNOWN_MS);
        assertThat(timeAt("rates", 1)).isEqualTo(10);
    }

    @Test
    void a_sink_that_has_written_nothing_is_right_only_about_empty_topics() {
        shop.commit("orders");
        beat(10);

        assertThat(times.ofReader(ReadEnds.atStart(Set.of("rates")))).containsEntry("shop", new SourceTime(10));
        assertThat(times.ofReader(ReadEnds.atStart(Set.of("orders", "rates"))))
                .containsEntry("shop", SourceTime.UNKNOWN);
    }

    @Test
    void the_late_heartbeat_of_a_replaced_task_sets_no_time_back() {
        shop.commit("orders");
        beat(20);

        beat(10);

        assertThat(timeAt("orders", 1)).isEqualTo(20);
    }

    @Test
    void a_position_that_is_forgotten_or_compacted_gets_no_later_time() {
        shop.commit("orders");
        beat(10);
        shop.commit("orders");
        log.nowMs += Duration.ofHours(2).toMillis();
        shop.commit("orders");
        beat(20);
        assertThat(timeAt("orders", 1)).isEqualTo(SourceTime.UNKNOWN_MS);

        times = new PositionTimes(log.compacted());

        assertThat(timeAt("orders", 2)).isEqualTo(SourceTime.UNKNOWN_MS);
        assertThat(timeAt("orders", 3)).isEqualTo(20);
    }

    @Test
    void a_mirror_of_an_earlier_release_gives_no_times() {
        shop.commit("orders");
        totals.step("orders");

        assertThat(times.ofReader(ReadEnds.at(Map.of(first("orders"), 1L, first("totals"), 1L))))
                .isEmpty();
        assertThat(times.ofWriter("shop")).isNull();
    }
}
