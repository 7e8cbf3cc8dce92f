package dev.millrace.streams.operator.window;

import static dev.millrace.streams.operator.window.WindowedJob.ms;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.kstream.CalendarWindows;
import dev.millrace.streams.kstream.EmitStrategy;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.TimeWindowedKStream;
import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.kstream.Window;
import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.kstream.Windows;
import dev.millrace.streams.state.ReadOnlyWindowStore;
import dev.millrace.streams.testing.TestRecord;
import dev.millrace.streams.testing.TopologyDriver;
import java.time.Duration;
import java.time.ZoneId;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

class WindowAggregateOperatorTest {

    private static final TimeWindows HOPPING =
            TimeWindows.ofSizeWithNoGrace(ms(30)).advanceBy(ms(10));
    private static final long WRONG_MS = 4_000_000_000_000L;

    private final WindowedJob job = new WindowedJob();

    @Test
    void a_record_that_is_late_for_some_windows_counts_in_the_others_and_comes_once() {
        TopologyDriver driver = job.start(
                job.grouped.windowedBy(HOPPING).onLate(late -> late.to("late")).count());

        job.pipe("a", 145);
        job.pipe("b", 125);

        assertThat(job.results()).filteredOn(line -> line.startsWith("b")).containsExactly("b[120,150]=1");
        assertThat(job.lines("late")).containsExactly("b=125");
        assertThat(driver.counters().droppedLate.sum()).isZero();
    }

    @Test
    void without_a_reader_a_late_record_is_counted_for_each_closed_window() {
        TopologyDriver driver = job.start(job.grouped.windowedBy(HOPPING).count());

        job.pipe("a", 145, 125);

        assertThat(driver.counters().droppedLate.sum()).isEqualTo(2);
    }

    @Test
    void with_unlimited_grace_final_results_come_at_the_end_of_the_input() {
        TopologyDriver driver = job.start(finalCounts(TimeWindows.ofSizeAndGrace(ms(10), TimeWindows.UNLIMITED_GRACE)));
        job.pipe("a", 1005, 1, 2);
        assertThat(job.results()).isEmpty();

        driver.endInput();

        assertThat(job.results()).containsExactly("a[0,10]=2", "a[1000,1010]=1");
    }

    @Test
    void a_record_within_the_grace_period_of_a_window_that_the_end_has_closed_is_counted_apart() {
        TopologyDriver driver = job.start(finalCounts(TimeWindows.ofSizeAndGrace(ms(10), ms(100))));
        job.pipe("a", 1005);
        driver.endInput();

        job.pipe("a", 1, 950, 1006, 1011);

        assertThat(driver.counters().droppedLate.sum()).isEqualTo(3);
        assertThat(driver.counters().droppedAfterEnd.sum()).isEqualTo(2);
    }

    @Test
    void the_end_of_the_input_sends_the_window_of_a_wrong_timestamp_and_leaves_those_before_it_open() {
        job.builder.limitClockJump(ms(5));
        TopologyDriver driver = job.start(finalCounts(TimeWindows.ofSizeWithNoGrace(ms(10))));
        job.pipe("a", 1, 2, WRONG_MS);
        driver.endInput();

        job.pipe("a", 3, WRONG_MS, 21, 22);
        driver.endInput();

        assertThat(job.results()).containsExactly("a[0,10]=2", "a[4000000000000,4000000000010]=1", "a[20,30]=2");
        assertThat(driver.counters().droppedLate.sum()).isEqualTo(2);
    }

    @Test
    void idle_input_does_not_close_the_time_before_a_wrong_timestamp() {
        job.builder.limitClockJump(ms(5)).closeWindowsWhenIdle(ms(100));
        TopologyDriver driver = job.start(finalCounts(TimeWindows.ofSizeWithNoGrace(ms(10))));
        job.pipe("a", 1, 2, WRONG_MS);
        driver.advanceWallClockTime(Duration.ofDays(1));

        job.pipe("a", 3, 21);
        driver.advanceWallClockTime(Duration.ofDays(1));

        assertThat(job.results()).containsExactly("a[0,10]=2", "a[20,30]=1");
    }

    @Test
    void the_greatest_timestamp_has_a_window() {
        job.start(job.grouped
                .windowedBy(TimeWindows.ofSizeAndGrace(ms(10), ms(1)))
                .count());

        job.pipe("a", Long.MAX_VALUE);

        assertThat(job.results()).containsExactly("a[9223372036854775800,9223372036854775807]=1");
    }

    @Test
    void two_tables_of_final_results_join_once() {
        TimeWindowedKStream<String, String> windowed = job.grouped
                .windowedBy(TimeWindows.ofSizeWithNoGrace(ms(10)))
                .emitStrategy(EmitStrategy.onWindowClose());
        job.start(windowed.count().join(windowed.reduce(String::concat), (count, text) -> count + ":" + text));

        job.pipe("a", 1, 2, 500);

        assertThat(job.results()).containsExactly("a[0,10]=2:12");
    }

    @Test
    void the_store_of_a_calendar_has_true_bounds() {
        TopologyDriver driver = job.start(job.grouped
                .windowedBy(CalendarWindows.ofDays(ZoneId.of("+01:00")))
                .count(Materialized.as("days")));
        job.pipe("a", 1, 2);
        driver.checkpoint();

        ReadOnlyWindowStore<String, Long> days = driver.getWindowStore("days");

        assertThat(days.fetch("a", -3_600_000)).isEqualTo(2);
        assertThat(days.all())
                .containsExactly(KeyValue.pair(new Windowed<>("a", new Window(-3_600_000, 82_800_000)), 2L));
    }

    @Test
    void a_final_result_lacks_the_headers_of_the_record_that_closes_its_window() {
        TopologyDriver driver = job.start(finalCounts(TimeWindows.ofSizeWithNoGrace(ms(10))));
        job.pipe("a", 1);

        driver.createInputTopic("in", new StringSerializer(), new StringSerializer())
                .pipeInput(new TestRecord<>("b", "", new RecordHeaders().add("trace", new byte[1]), 10));

        var out = driver.createOutputTopic("out", new StringDeserializer(), new StringDeserializer());
        assertThat(out.readRecordsToList())
                .singleElement()
                .satisfies(result -> assertThat(result.headers()).isEmpty());
    }

    private KTable<Windowed<String>, Long> finalCounts(Windows windows) {
        return job.grouped
                .windowedBy(windows)
                .emitStrategy(EmitStrategy.onWindowClose())
                .count();
    }
}
