package dev.millrace.streams.operator.window;

import static dev.millrace.streams.operator.window.WindowedJob.ms;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.SlidingWindows;
import dev.millrace.streams.kstream.Suppressed;
import dev.millrace.streams.kstream.Suppressed.BufferConfig;
import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.operator.table.TableFixture;
import dev.millrace.streams.testing.TopologyDriver;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SuppressionTest {

    private static final TimeWindows WINDOWS = TimeWindows.ofSizeWithNoGrace(ms(10));
    private static final Suppressed<Windowed<?>> UNTIL_CLOSED = Suppressed.untilWindowCloses(BufferConfig.unbounded());

    private final WindowedJob job = new WindowedJob();

    @Test
    void a_sliding_window_waits_for_records_at_its_end() {
        job.start(job.grouped
                .windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(ms(10)))
                .count()
                .suppress(UNTIL_CLOSED));

        job.pipe("a", 20, 20, 50);

        assertThat(job.results()).containsExactly("a[10,20]=2");
    }

    @Test
    void a_window_is_held_after_a_repartition_topic() {
        TopologyDriver driver = job.start(job.grouped
                .windowedBy(WINDOWS)
                .count()
                .groupBy((key, count) -> KeyValue.pair(new Windowed<>("all", key.window()), count))
                .reduce(Long::sum, (sum, count) -> sum - count)
                .suppress(UNTIL_CLOSED));

        job.pipe("a", 1, 2);
        job.pipe("b", 3, 12);
        driver.endInput();

        assertThat(job.results()).containsExactly("all[0,10]=3", "all[10,20]=1");
        assertThat(driver.counters().droppedAfterEnd.sum()).isZero();

        job.pipe("c", 13);
        driver.endInput();

        assertThat(driver.counters().droppedAfterEnd.sum()).isOne();
    }

    @Test
    void a_time_limit_sends_the_latest_value_and_retracts_the_one_that_it_sent() {
        KTable<Windowed<String>, Long> limited = job.grouped
                .windowedBy(TimeWindows.ofSizeWithNoGrace(ms(1000)))
                .count()
                .suppress(Suppressed.untilTimeLimit(ms(10), BufferConfig.unbounded()));
        limited.groupBy((key, count) -> KeyValue.pair("all", count))
                .reduce(Long::sum, (sum, count) -> sum - count, Materialized.as("sum"));
        job.builder.closeWindowsWhenIdle(ms(100));
        TopologyDriver driver = job.start(limited);

        job.pipe("a", 1, 2, 11, 12);
        driver.rebalance();
        job.pipe("a", 13);
        driver.advanceWallClockTime(ms(100));

        assertThat(job.results()).containsExactly("a[0,1000]=3", "a[0,1000]=5");
        assertThat(driver.getKeyValueStore("sum").get("all")).isEqualTo(5L);
    }

    @Test
    void a_window_waits_for_the_change_that_a_time_limit_holds() {
        TopologyDriver driver = job.start(job.grouped
                .windowedBy(WINDOWS.advanceBy(ms(5)))
                .count()
                .suppress(Suppressed.untilTimeLimit(ms(20), BufferConfig.unbounded()))
                .suppress(UNTIL_CLOSED));

        job.pipe("a", 6);
        job.pipe("b", 8);
        job.pipe("a", 12);
        job.pipe("c", 26, 28);
        driver.endInput();

        assertThat(job.results()).startsWith("a[0,10]=1", "b[0,10]=1", "a[5,15]=2", "b[5,15]=1");
    }

    @Test
    void a_full_buffer_of_final_results_stops_the_application() {
        TopologyDriver driver = job.start(job.grouped
                .windowedBy(WINDOWS)
                .count()
                .suppress(
                        Suppressed.untilWindowCloses(BufferConfig.maxRecords(1).shutDownWhenFull())
                                .withName("finals")));
        job.pipe("a", 1, 11);
        driver.crash();

        assertThatThrownBy(() -> job.pipe("b", 12)).hasMessageContaining("'finals' holds 2 rows, and its bound is 1");
    }

    @Test
    void final_results_can_not_be_sent_early() {
        assertThatThrownBy(() -> Suppressed.untilWindowCloses(BufferConfig.maxBytes(10)))
                .hasMessageContaining("shutDownWhenFull");
    }

    @Test
    void a_table_without_windows_is_refused() {
        KTable<Windowed<String>, String> table = job.builder.table("windows");

        assertThatThrownBy(() -> table.suppress(UNTIL_CLOSED))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("untilTimeLimit");
    }

    @Test
    void a_join_does_not_see_a_change_that_has_yet_to_reach_the_buffer() {
        try (var test = new TableFixture()) {
            KTable<String, String> rows = test.table("rows");
            KTable<String, String> early = rows.mapValues(value -> value);
            KTable<String, String> held = rows.suppress(
                    Suppressed.untilTimeLimit(Duration.ofMillis(10), Suppressed.BufferConfig.unbounded()));
            test.start(early.leftJoin(held, (present, sent) -> present + "/" + sent), 1);
            test.put("rows", "a", "1");
            assertThat(test.changes()).containsExactly("a=1/null");
        }
    }
}
