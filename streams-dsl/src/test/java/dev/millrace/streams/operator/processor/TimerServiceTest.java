package dev.millrace.streams.operator.processor;

import static dev.millrace.streams.operator.TextDriver.read;
import static dev.millrace.streams.operator.TextDriver.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.Timers;
import dev.millrace.streams.operator.TextDriver;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.plan.TopologyPlan;
import dev.millrace.streams.process.Counters;
import dev.millrace.streams.process.Defaults;
import dev.millrace.streams.process.FailurePolicy;
import dev.millrace.streams.process.FailureResponse;
import dev.millrace.streams.process.InputLag;
import dev.millrace.streams.process.StreamTask;
import dev.millrace.streams.process.TaskBlueprint;
import dev.millrace.streams.processor.FixedKeyProcessor;
import dev.millrace.streams.processor.FixedKeyProcessorContext;
import dev.millrace.streams.processor.FixedKeyRecord;
import dev.millrace.streams.processor.TimerStore;
import dev.millrace.streams.state.table.GlobalStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TimerServiceTest {

    private static final int SEEDS = 30 * Integer.getInteger("seeds", 1);

    private final StreamsBuilder builder = new StreamsBuilder();

    /** Sets the key's timer to the value, or cancels it for null. Forwards its records and its timers. Key "again" repeats, and key "bad" fails. */
    private static final class Alarms implements FixedKeyProcessor<String, String, String> {

        private FixedKeyProcessorContext<String, String> context;
        private TimerStore<String> timers;

        @Override
        public void init(FixedKeyProcessorContext<String, String> given) {
            context = given;
            timers = context.getTimerStore("alarms", (key, timeMs) -> {
                if (key.equals("again") || key.equals("bad")) {
                    timers.set(key, key.equals("bad") ? timeMs : timeMs + 10);
                }
                context.forward(new FixedKeyRecord<>(key, "fired", timeMs));
            });
        }

        @Override
        public void process(FixedKeyRecord<String, String> record) {
            context.forward(record);
            if (record.value() == null) {
                timers.cancel(record.key());
            } else {
                timers.set(record.key(), Long.parseLong(record.value()));
            }
        }
    }

    private TextDriver start(Timers timers, Map<String, ?> settings) {
        write(read(builder, "in").processValues(Alarms::new, timers), "out");
        return new TextDriver(builder, settings, 1);
    }

    @Test
    void a_timer_fires_before_the_record_that_reaches_its_time() {
        try (var test = start(Timers.onEventTime("alarms"), Map.of())) {
            test.pipe("in", "a", "20", 1);
            test.pipe("in", "b", null, 19);
            test.pipe("in", "a", null, 20);

            assertThat(test.lines("out")).containsExactly("a=20@1", "b=null@19", "a=fired@20", "a=null@20");
        }
    }

    @Test
    void idle_input_fires_the_timers_up_to_the_wall_clock_also_after_a_restart() {
        builder.closeWindowsWhenIdle(Duration.ofMillis(50));
        try (var test = start(Timers.onEventTime("alarms"), Map.of())) {
            test.pipe("in", "a", "20", 0);
            test.pipe("in", "b", "80", 0);
            test.driver.rebalance();
            test.driver.advanceWallClockTime(Duration.ofMillis(60));

            assertThat(test.lines("out")).containsExactly("a=20@0", "b=80@0", "a=fired@20");
        }
    }

    @Test
    void the_end_of_input_fires_a_repeating_timer_up_to_the_latest_one() {
        try (var test = start(Timers.onEventTime("alarms"), Map.of())) {
            test.pipe("in", "again", "10", 0);
            test.pipe("in", "b", "25", 0);
            test.driver.endInput();
            test.driver.crash();
            test.driver.endInput();

            assertThat(test.lines("out")).endsWith("again=fired@10", "again=fired@20", "b=fired@25");
        }
    }

    @Test
    void a_timer_far_in_the_future_does_not_move_the_time_of_the_next_run() {
        try (var test = start(Timers.onEventTime("alarms"), Map.of())) {
            test.pipe("in", "wrong", "4000000000000", 0);
            test.driver.endInput();
            test.driver.crash();
            test.pipe("in", "a", "20", 1);
            test.pipe("in", "a", null, 2);

            assertThat(test.lines("out")).endsWith("wrong=fired@4000000000000", "a=20@1", "a=null@2");
        }
    }

    @Test
    void many_timers_on_the_wall_clock_fire_in_several_steps() {
        var fired = new ArrayList<String>();
        read(builder, "in")
                .processValues(Alarms::new, Timers.onWallClock("alarms"))
                .filter((key, value) -> value.equals("fired"))
                .foreach((key, value) -> fired.add(key));
        TopologyPlan plan = builder.build().plan();
        var policy = new FailurePolicy(FailureResponse.FAIL, FailureResponse.FAIL, FailureResponse.FAIL, null);
        InstantSource slowCallbacks = () -> Instant.ofEpochMilli(60L * fired.size());
        var blueprint = new TaskBlueprint(
                new InternalTopics("app", plan),
                Defaults.NONE,
                policy,
                0,
                new Counters(),
                slowCallbacks,
                GlobalStore::inMemory);
        var input = new TopicPartition("in", 0);
        var task = new StreamTask(
                new TaskId(0, 0),
                plan.subTopology(0),
                blueprint,
                (topic, partition, key, value, timestampMs, headers) -> {},
                Map.of(input, -1L));
        task.graph().start();
        for (String key : List.of("a", "b", "c")) {
            task.add(
                    input,
                    List.of(new ConsumerRecord<>(
                            "in",
                            0,
                            key.charAt(0),
                            0,
                            TimestampType.CREATE_TIME,
                            1,
                            1,
                            Utils.utf8(key),
                            Utils.utf8("0"),
                            new RecordHeaders(),
                            Optional.empty())));
        }

        task.step(0, 10, InputLag.NONE);
        assertThat(fired).containsExactly("a", "b");
        task.step(0, 10, InputLag.NONE);
        assertThat(fired).containsExactly("a", "b", "c");
    }

    @Test
    void a_timer_on_the_wall_clock_survives_a_crash_and_fires_once() {
        try (var test = start(Timers.onWallClock("alarms"), Map.of())) {
            test.pipe("in", "a", "20", 1_000);
            for (int round = 0; round < 3; round++) {
                test.driver.crash();
                test.driver.advanceWallClockTime(Duration.ofMillis(15));
            }

            assertThat(test.lines("out")).containsExactly("a=20@1000", "a=fired@20");
        }
    }

    @Test
    void a_failed_callback_does_not_drop_the_record_that_moved_the_time() {
        try (var test =
                start(Timers.onEventTime("alarms"), Map.of("processing.exception.handler", "log-and-continue"))) {
            test.pipe("in", "bad", "5", 0);
            test.pipe("in", "a", null, 9);

            assertThat(test.lines("out")).containsExactly("bad=5@0", "a=null@9");
            assertThat(test.driver.counters().failed.sum()).isOne();
        }
    }

    @Test
    @Tag("long")
    void timers_fire_exactly_once_and_in_order_through_crashes_and_rebalances() {
        write(
                read(builder, "in")
                        .processValues(Alarms::new, Timers.onEventTime("alarms").withKeySerde(Serdes.String())),
                "out");
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new Random(seed);
            int partitions = 1 + seed % 3;
            List<Model> models = Stream.generate(Model::new).limit(partitions).toList();
            try (var test = new TextDriver(builder, Map.of(), partitions)) {
                test.driver.commitWhenTold();
                for (int step = 0; step < 150; step++) {
                    String key = "k" + random.nextInt(12);
                    long timeMs = step + random.nextInt(10);
                    String value = random.nextInt(4) == 0 ? null : Integer.toString(step + random.nextInt(30));
                    models.get(TextDriver.partitionOf(key, partitions)).process(key, value, timeMs);
                    test.pipe("in", key, value, timeMs);
                    test.disturb(random);
                }
                test.driver.endInput();

                List<String> lines = test.lines("out");
                for (Model model : models) {
                    model.fire(Long.MAX_VALUE);
                    assertThat(lines)
                            .as("seed %d", seed)
                            .filteredOn(line -> models.get(TextDriver.partitionOf(line.split("=")[0], partitions))
                                    .equals(model))
                            .isEqualTo(model.lines);
                }
            }
        }
    }

    /** Computes the output of one partition. */
    private static final class Model {

        final List<String> lines = new ArrayList<>();
        private final Map<String, Long> timers = new TreeMap<>();
        private long clockMs;

        void process(String key, String value, long timeMs) {
            clockMs = Math.max(clockMs, timeMs);
            fire(clockMs);
            lines.add(TextDriver.line(key, value, timeMs));
            timers.compute(key, (same, before) -> value == null ? null : Long.valueOf(value));
            fire(clockMs);
        }

        void fire(long timeMs) {
            timers.entrySet().stream()
                    .filter(timer -> timer.getValue() <= timeMs)
                    .sorted(Map.Entry.comparingByValue())
                    .forEach(timer -> lines.add(TextDriver.line(timer.getKey(), "fired", timer.getValue())));
            timers.values().removeIf(dueMs -> dueMs <= timeMs);
        }
    }
}
