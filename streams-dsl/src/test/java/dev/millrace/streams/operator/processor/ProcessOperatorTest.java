package dev.millrace.streams.operator.processor;

import static dev.millrace.streams.operator.TextDriver.read;
import static dev.millrace.streams.operator.TextDriver.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.operator.TextDriver;
import dev.millrace.streams.processor.Cancellable;
import dev.millrace.streams.processor.Processor;
import dev.millrace.streams.processor.ProcessorContext;
import dev.millrace.streams.processor.PunctuationType;
import dev.millrace.streams.processor.Record;
import dev.millrace.streams.processor.RecordMetadata;
import dev.millrace.streams.state.KeyValueIterator;
import dev.millrace.streams.state.KeyValueStore;
import dev.millrace.streams.testing.TestRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.junit.jupiter.api.Test;

class ProcessOperatorTest {

    private static final Duration TEN_MS = Duration.ofMillis(10);

    private final StreamsBuilder builder = new StreamsBuilder();

    /** Adds a processor from topic "in" to topic "out", with the store "rows". The function is its init, and returns its process. */
    private void add(Function<ProcessorContext<String, String>, Consumer<Record<String, String>>> init) {
        write(read(builder, "in").process(() -> new Scripted(init), Materialized.as("rows")), "out");
    }

    private static final class Scripted implements Processor<String, String, String, String> {

        private final Function<ProcessorContext<String, String>, Consumer<Record<String, String>>> init;
        private Consumer<Record<String, String>> process;

        Scripted(Function<ProcessorContext<String, String>, Consumer<Record<String, String>>> init) {
            this.init = init;
        }

        @Override
        public void init(ProcessorContext<String, String> context) {
            process = init.apply(context);
        }

        @Override
        public void process(Record<String, String> record) {
            process.accept(record);
        }
    }

    private void addPunctuator(PunctuationType type) {
        add(context -> {
            context.schedule(TEN_MS, type, timeMs -> context.forward(new Record<>("tick", "", timeMs)));
            return record -> {};
        });
    }

    @Test
    void a_store_needs_no_serde_and_survives_a_crash() {
        record Tally(int count, List<String> values) {}
        add(context -> record -> {
            KeyValueStore<String, Tally> rows = context.getStateStore("rows");
            Tally before = Objects.requireNonNullElse(rows.get(record.key()), new Tally(0, List.of()));
            var values = new ArrayList<>(before.values());
            values.add(record.value());
            rows.put(record.key(), new Tally(before.count() + 1, values));
            values.clear();
        });

        try (var test = new TextDriver(builder, Map.of(), 3)) {
            test.pipe("in", "a", "x", 1);
            test.driver.crash();
            test.pipe("in", "a", "y", 2);

            assertThat(test.driver.getKeyValueStore("rows").all())
                    .containsExactly(KeyValue.pair("a", new Tally(2, List.of("x", "y"))));
        }
    }

    @Test
    void iteration_is_ordered_sees_rows_on_disk_and_ignores_writes_during_it() {
        add(context -> record -> {
            KeyValueStore<String, String> rows = context.getStateStore("rows");
            if (record.key() != null) {
                rows.put(record.key(), record.value());
                return;
            }
            try (KeyValueIterator<String, String> range = rows.range("ab", "c")) {
                range.forEachRemaining(row -> {
                    rows.delete("c");
                    rows.put(row.key + "z", "new");
                    context.forward(new Record<>(row.key, row.value, 0));
                });
            }
        });

        try (var test = new TextDriver(builder)) {
            List.of("c", "a", "abc", "d").forEach(key -> test.pipe("in", key, "disk", 0));
            test.driver.checkpoint();
            List.of("b", "ab", "ca").forEach(key -> test.pipe("in", key, "memory", 0));
            test.pipe("in", null, "scan", 0);

            assertThat(test.lines("out")).containsExactly("ab=memory@0", "abc=disk@0", "b=memory@0", "c=disk@0");
        }
    }

    @Test
    void numbers_without_a_serde_are_iterated_in_their_order() {
        List<Long> keys = List.of(0L, 9L, 10L, 127L, 128L, 256L, 70_000L, 1L << 40);
        add(context -> record -> keys.forEach(
                key -> context.<KeyValueStore<Long, Long>>getStateStore("rows").put(key, key)));

        try (var test = new TextDriver(builder)) {
            test.pipe("in", "a", "x", 0);

            assertThat(test.driver.<Long, Long>getKeyValueStore("rows").all())
                    .map(row -> row.key)
                    .isEqualTo(keys);
        }
    }

    @Test
    void a_processor_sees_the_position_of_its_record_and_sets_headers_for_its_own_results_only() {
        add(context -> record -> {
            record.headers().add("seen", new byte[0]);
            context.forward(
                    record.withValue(context.recordMetadata().orElseThrow().toString()));
        });
        write(read(builder, "in"), "copy");

        try (var test = new TextDriver(builder)) {
            test.pipe("in", new TestRecord<>("a", "x", new RecordHeaders().add("trace", new byte[0]), 1));

            TestRecord<String, String> result = test.records("out").get(0);
            assertThat(result.value()).isEqualTo(new RecordMetadata("in", 0, 0).toString());
            assertThat(result.headers()).map(Header::key).containsExactly("trace", "seen");
            assertThat(test.records("copy").get(0).headers()).map(Header::key).containsExactly("trace");
        }
    }

    @Test
    void two_processors_share_a_store_by_its_name() {
        add(context -> record ->
                context.<KeyValueStore<String, String>>getStateStore("rows").put(record.key(), record.value()));
        write(
                read(builder, "queries")
                        .process(
                                () -> new Scripted(context -> record -> context.forward(
                                        record.withValue(context.<KeyValueStore<String, String>>getStateStore("rows")
                                                .get(record.key())))),
                                Materialized.as("rows")),
                "out");

        try (var test = new TextDriver(builder, Map.of(), 3)) {
            test.pipe("in", "a", "x", 1);
            test.pipe("queries", "a", "?", 2);

            assertThat(test.lines("out")).containsExactly("a=x@2");
        }
    }

    @Test
    void a_restart_repeats_no_punctuation_on_stream_time() {
        addPunctuator(PunctuationType.STREAM_TIME);

        try (var test = new TextDriver(builder)) {
            for (long timeMs : new long[] {3, 9, 12, 14, 47}) {
                test.pipe("in", "a", "x", timeMs);
                test.driver.crash();
            }

            assertThat(test.lines("out")).containsExactly("tick=@3", "tick=@12", "tick=@47");
        }
    }

    @Test
    void one_wrong_timestamp_moves_stream_time_only_up_to_the_limit() {
        builder.limitClockJump(Duration.ofMillis(20));
        addPunctuator(PunctuationType.STREAM_TIME);

        try (var test = new TextDriver(builder)) {
            for (long timeMs : new long[] {1, 2, 1_000_000, 3, 31}) {
                test.pipe("in", "a", "x", timeMs);
            }

            assertThat(test.lines("out")).containsExactly("tick=@2", "tick=@22", "tick=@31");
        }
    }

    @Test
    void the_highest_timestamp_ends_a_schedule() {
        addPunctuator(PunctuationType.STREAM_TIME);

        try (var test = new TextDriver(builder)) {
            test.pipe("in", "a", "x", Long.MAX_VALUE);

            assertThat(test.lines("out")).hasSize(1);
        }
    }

    @Test
    void a_punctuator_on_the_wall_clock_skips_missed_intervals_and_can_be_cancelled() {
        add(context -> {
            Cancellable schedule = context.schedule(
                    TEN_MS,
                    PunctuationType.WALL_CLOCK_TIME,
                    timeMs -> context.forward(new Record<>("tick", "", timeMs)));
            return record -> schedule.cancel();
        });

        try (var test = new TextDriver(builder)) {
            List.of(9, 1, 35).forEach(ms -> test.driver.advanceWallClockTime(Duration.ofMillis(ms)));
            test.pipe("in", "a", "cancel", 0);
            test.driver.advanceWallClockTime(TEN_MS);

            assertThat(test.lines("out")).containsExactly("tick=@10", "tick=@45");
        }
    }

    @Test
    void a_store_that_is_not_declared_is_named_with_the_remedy() {
        add(context -> {
            context.getStateStore("row");
            return record -> {};
        });

        assertThatThrownBy(() -> new TextDriver(builder))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("has no store 'row', only [rows]: pass Materialized.as(\"row\")");
    }

    @Test
    void a_supplier_of_one_instance_is_refused() {
        var shared = new Scripted(context -> record -> {});

        assertThatThrownBy(() -> read(builder, "in").process(() -> shared))
                .hasMessageContaining("returns the same instance twice");
    }
}
