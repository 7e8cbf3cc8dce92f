package dev.millrace.streams.testing;

import static dev.millrace.streams.process.progress.WatermarkTracker.QUIET_MS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.EmitStrategy;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.streams.kstream.Repartitioned;
import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.kstream.Timers;
import dev.millrace.streams.processor.FixedKeyProcessor;
import dev.millrace.streams.processor.FixedKeyProcessorContext;
import dev.millrace.streams.processor.FixedKeyRecord;
import dev.millrace.streams.processor.TimerStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

/** Windows behind input partitions that are read at different speeds. */
class WatermarkTest {

    private static final Duration SIZE = Duration.ofMillis(10);
    private static final TimeWindows WINDOWS = TimeWindows.ofSizeAndGrace(SIZE, Duration.ZERO);
    private static final Produced<String, String> AS_TEXT = Produced.with(Serdes.String(), Serdes.String());

    private final StreamsBuilder builder = new StreamsBuilder();
    private final KStream<String, String> input = builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()));

    private SkewedApplication start(int partitions) {
        return new SkewedApplication(builder.build(), partitions, true, 0);
    }

    /** Returns the final counts by key and window. Late records go to the topic "late". */
    private static KStream<String, String> counts(KStream<String, String> stream) {
        return stream.groupBy((key, value) -> key)
                .windowedBy(WINDOWS)
                .emitStrategy(EmitStrategy.onWindowClose())
                .onLate(late -> late.to("late", AS_TEXT))
                .count()
                .toStream((row, count) -> row.key() + "@" + row.window().start())
                .mapValues(count -> count.toString());
    }

    private static void produce(SkewedApplication application, int partition, String key, long... timesMs) {
        Arrays.stream(timesMs).forEach(timeMs -> application.produce("in", partition, key, "" + timeMs, timeMs));
    }

    private static void settleWithout(SkewedApplication application, int task) {
        var running = new ArrayList<>(application.tasks);
        running.remove(task);
        application.settle(running);
    }

    @Test
    void a_task_that_does_not_run_keeps_the_windows_open_however_long() {
        counts(input).to("out", AS_TEXT);
        SkewedApplication application = start(2);
        produce(application, 0, "a", 1, 11, 21);
        produce(application, 1, "a", 2, 12);
        settleWithout(application, 1);
        application.nowMs += Duration.ofDays(1).toMillis();
        settleWithout(application, 1);
        assertThat(application.read("out")).isEmpty();

        application.settle(application.tasks);
        assertThat(application.read("out")).containsExactly("a@0=2", "a@10=2");
    }

    @Test
    void an_empty_partition_keeps_the_windows_open_for_the_quiet_time() {
        counts(input).to("out", AS_TEXT);
        SkewedApplication application = start(2);
        application.settleAfter(10 * QUIET_MS);
        produce(application, 0, "a", 1, 11);
        application.settleAfter(QUIET_MS - 1);
        assertThat(application.read("out")).isEmpty();
        assertThat(application.isSettled()).isFalse();

        application.settleAfter(1);
        assertThat(application.read("out")).containsExactly("a@0=1");
        assertThat(application.isSettled()).isTrue();
    }

    @Test
    void a_partition_that_is_loaded_more_slowly_is_waited_for_although_its_task_keeps_up() {
        counts(input).to("out", AS_TEXT);
        SkewedApplication application = start(2);
        produce(application, 0, "a", 1, 1_000);
        for (long timeMs = 2; timeMs <= 10; timeMs++) {
            produce(application, 1, "a", timeMs);
            application.settleAfter(QUIET_MS / 2);
        }
        assertThat(application.read("out")).containsExactly("a@0=9");
    }

    @Test
    void records_without_an_event_time_keep_no_window_open() {
        counts(input).to("out", AS_TEXT);
        SkewedApplication application = start(2);
        produce(application, 0, "a", 1, 11);
        for (int round = 0; round < 4; round++) {
            produce(application, 1, "a", ConsumerRecord.NO_TIMESTAMP);
            application.settleAfter(QUIET_MS / 2);
        }
        assertThat(application.read("out")).containsExactly("a@0=1");
    }

    @Test
    void behind_one_partition_each_record_closes_windows_at_once() {
        counts(input.repartition()).to("out", AS_TEXT);
        SkewedApplication application = start(1);
        produce(application, 0, "a", 1, 11, 2);
        application.tasks.forEach(task -> {
            task.process(3);
            task.commit(() -> false);
        });
        assertThat(application.read("out")).containsExactly("a@0=1");
        assertThat(application.read("late")).containsExactly("a=2");
    }

    @Test
    void a_record_that_is_late_in_its_own_partition_is_late_while_its_window_is_open_for_others() {
        counts(input.repartition()).to("out", AS_TEXT);
        SkewedApplication application = start(2);
        produce(application, 0, "a", 5, 4, 11, 3, 21);
        produce(application, 1, "a", 2);
        settleWithout(application, 1);
        assertThat(application.read("late")).containsExactly("a=3");
        assertThat(application.log.of("late"))
                .allSatisfy(late -> assertThat(late.headers()).isEmpty());

        application.settleAfter(QUIET_MS);
        assertThat(application.read("out")).containsExactly("a@0=3", "a@10=1");
    }

    @Test
    void only_a_record_that_may_be_late_gets_a_header() {
        counts(input.repartition(Repartitioned.as("first"))).to("out", AS_TEXT);
        SkewedApplication application = start(2);
        produce(application, 0, "a", 5, 4, 11, 3, 10);
        application.settle(application.tasks);
        assertThat(application.log.of("test-first-repartition"))
                .filteredOn(record -> record.headers().iterator().hasNext())
                .extracting(ConsumerRecord::timestamp)
                .containsExactly(3L);
    }

    @Test
    void a_watermark_moves_no_clock_beyond_its_records() {
        counts(input.filter((key, value) -> key.equals("a"))).to("out", AS_TEXT);
        SkewedApplication application = start(2);
        produce(application, 0, "a", 1);
        produce(application, 0, "b", 1_000);
        application.settleAfter(QUIET_MS);
        produce(application, 0, "a", 2, 11);
        application.settleAfter(QUIET_MS);
        assertThat(application.read("out")).containsExactly("a@0=2");
    }

    @Test
    void open_windows_span_no_more_than_the_skew() {
        input.groupBy((key, value) -> key).windowedBy(WINDOWS).count();
        SkewedApplication application = start(2);
        produce(application, 0, "a", LongStream.range(0, 1_000).toArray());
        produce(application, 1, "a", LongStream.range(0, 1_000).toArray());
        application.tasks.get(0).process(100);
        for (int round = 0; round < 100; round++) {
            application.check(() -> {});
            application.tasks.forEach(task -> {
                task.process(task.chain.windowStores().isEmpty() ? 10 : Integer.MAX_VALUE);
                task.commit(() -> false);
            });
            assertThat(application.tasks.stream()
                            .flatMap(task -> task.chain.windowStores().stream())
                            .flatMap(store -> store.rows(null).stream()))
                    .hasSizeLessThanOrEqualTo(100 / 10 + 3);
        }
        assertThat(application.counters.droppedLate.sum()).isZero();
    }

    @Test
    void many_released_results_take_several_commits_and_hold_up_the_input() {
        counts(input).to("out", AS_TEXT);
        SkewedApplication application = start(2);
        produce(application, 0, "a", 1, 11, 21, 31);
        produce(application, 1, "b", 31);
        application.tasks.forEach(task -> {
            application.check(() -> {});
            task.process(Integer.MAX_VALUE);
            task.commit(() -> true);
        });
        assertThat(application.read("out")).containsExactly("a@0=1");
        assertThat(application.tasks).anyMatch(task -> task.chain.commitRequested() && task.chain.isFull());

        application.restart();
        application.settle(application.tasks);
        assertThat(application.read("out")).containsExactly("a@0=1", "a@10=1", "a@20=1");
    }

    @Test
    void a_result_that_a_quiet_partition_holds_back_keeps_the_windows_downstream_open_for_a_while() {
        counts(counts(input).selectKey((key, count) -> "all")).to("out", AS_TEXT);
        SkewedApplication application = start(2);
        // The two keys are in different partitions.
        produce(application, 0, "a", 1);
        produce(application, 1, "d", 2, 12, 22);
        application.settleAfter(QUIET_MS);
        application.settleAfter(29_999);
        assertThat(application.read("out")).isEmpty();

        application.settleAfter(1);
        assertThat(application.read("out")).containsExactly("all@0=1");
    }

    @Test
    void the_results_of_calls_are_not_late_for_the_stream_that_they_are_merged_with() {
        var answer = new CompletableFuture<String>();
        KStream<String, String> called =
                input.filter((key, value) -> value.equals("1")).mapAsync(value -> answer);
        counts(called.merge(input)).to("out", AS_TEXT);
        SkewedApplication application = start(1);
        produce(application, 0, "a", 1, 11);
        application.tasks.get(0).process(2);
        answer.complete("answer");
        application.settle(application.tasks);
        assertThat(application.read("out")).containsExactly("a@0=2");
    }

    @Test
    void a_timer_waits_for_the_watermark_or_a_record_of_its_own_key() {
        input.repartition(Repartitioned.as("keyed"))
                .processValues(Timeouts::new, Timers.onEventTime("due"))
                .to("out", AS_TEXT);
        SkewedApplication application = start(2);
        // The two keys are in the same partition.
        produce(application, 0, "a", 1, 50);
        produce(application, 1, "b", 2, 5, 45);
        application.tasks.get(1).process(1);
        application.tasks.get(1).commit(() -> false);
        settleWithout(application, 1);
        assertThat(application.read("out")).containsExactly("a=11");

        produce(application, 0, "a", 58);
        application.settleAfter(QUIET_MS);
        assertThat(application.read("out")).containsExactly("a=11", "b=15", "b=55");
    }

    /** Reports each key that has had no record for some time. */
    private static final class Timeouts implements FixedKeyProcessor<String, String, String> {

        private TimerStore<String> timers;

        @Override
        public void init(FixedKeyProcessorContext<String, String> context) {
            timers = context.getTimerStore(
                    "due", (key, timeMs) -> context.forward(new FixedKeyRecord<>(key, "" + timeMs, timeMs)));
        }

        @Override
        public void process(FixedKeyRecord<String, String> record) {
            timers.set(record.key(), record.timestamp() + SIZE.toMillis());
        }
    }
}
