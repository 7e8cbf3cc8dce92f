package dev.millrace.streams.operator.window;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summingLong;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.CalendarWindows;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.EmitStrategy;
import dev.millrace.streams.kstream.Grouped;
import dev.millrace.streams.kstream.KGroupedStream;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.streams.kstream.SessionWindows;
import dev.millrace.streams.kstream.SlidingWindows;
import dev.millrace.streams.kstream.Suppressed;
import dev.millrace.streams.kstream.Suppressed.BufferConfig;
import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.kstream.WindowedKStream;
import dev.millrace.streams.kstream.Windows;
import dev.millrace.streams.operator.window.WindowModel.Event;
import dev.millrace.streams.serde.WindowedSerde;
import dev.millrace.streams.state.ReadOnlyKeyValueStore;
import dev.millrace.streams.testing.TestOutputTopic;
import dev.millrace.streams.testing.TopologyDriver;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Windows of each kind equal a straight computation, with late records, wrong timestamps, idle and ended input, several partitions, caches,
 * crashes and rebalances. {@code -Dseeds=N} runs N times as many seeds.
 */
@Tag("long")
class RandomWindowsTest {

    private static final int SEEDS = 12 * Integer.getInteger("seeds", 1);
    private static final long HOUR_MS = 3_600_000;
    private static final List<String> KEYS = List.of("a", "ab", "b", "c", "d");

    /** Each record is one bit of a sum. */
    private static final int RECORDS = 60;

    enum Kind {
        TUMBLING,
        HOPPING,
        CALENDAR,
        SESSIONS,
        SLIDING
    }

    enum Results {
        UPDATES,
        ON_WINDOW_CLOSE,
        SUPPRESSED
    }

    static Stream<Arguments> cases() {
        return Stream.of(Kind.values())
                .flatMap(kind -> Stream.of(Results.values()).map(results -> Arguments.of(kind, results)));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void results_and_late_records_equal_a_straight_computation(Kind kind, Results results) {
        for (long seed = 1; seed <= SEEDS; seed++) {
            try {
                new Run(kind, results, new Random(seed * 7919)).play();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    private static final class Run {
        private final Results results;
        private final Random random;
        private final long stepMs;
        private final TopologyDriver driver;
        private final List<WindowModel> models;
        private final long[] lastRecordMs;
        private final TestOutputTopic<Windowed<String>, Long> output;
        private final Map<Windowed<String>, Long> table = new HashMap<>();
        private long eventTimeMs;

        Run(Kind kind, Results results, Random random) {
            this.results = results;
            this.random = random;
            this.stepMs = kind == Kind.CALENDAR ? 3 * HOUR_MS : 1;
            // Some runs cross a change to daylight saving time, and some begin in a window that starts before 1970.
            this.eventTimeMs = random.nextBoolean()
                    ? 0
                    : Instant.parse("2026-03-25T00:00:00Z").toEpochMilli();
            Duration grace = random.nextInt(8) == 0 ? TimeWindows.UNLIMITED_GRACE : steps(random.nextInt(6));
            long jumpMsMax = random.nextBoolean() ? Long.MAX_VALUE : stepMs * random.nextInt(1, 10);
            Object windows = windows(kind, grace);
            var builder = new StreamsBuilder().closeWindowsWhenIdle(steps(1));
            if (jumpMsMax != Long.MAX_VALUE) {
                builder.limitClockJump(Duration.ofMillis(jumpMsMax));
            }
            build(builder, windows);
            int partitions = random.nextInt(1, 4);
            Map<String, ?> settings = random.nextBoolean() ? Map.of() : Map.of("statestore.cache.max.bytes", 0);
            long wallClockMs =
                    Math.max(0, eventTimeMs + stepMs * List.of(-50, 0, 5000).get(random.nextInt(3)));
            this.driver = new TopologyDriver(builder.build(), settings, partitions, Instant.ofEpochMilli(wallClockMs));
            this.models = IntStream.range(0, partitions)
                    .mapToObj(partition -> new WindowModel(windows, grace.toMillis(), jumpMsMax))
                    .toList();
            this.lastRecordMs = new long[partitions];
            Arrays.fill(lastRecordMs, wallClockMs);
            this.output = driver.createOutputTopic(
                    "sums",
                    WindowedSerde.withEnd(Serdes.String()).deserializer(),
                    Serdes.Long().deserializer());
            driver.commitWhenTold();
        }

        private Object windows(Kind kind, Duration grace) {
            return switch (kind) {
                case TUMBLING -> TimeWindows.ofSizeAndGrace(steps(random.nextInt(1, 9)), grace);
                case HOPPING ->
                    TimeWindows.ofSizeAndGrace(steps(random.nextInt(4, 9)), grace)
                            .advanceBy(steps(random.nextInt(1, 4)));
                case CALENDAR ->
                    CalendarWindows.ofDays(ZoneId.of("Europe/Berlin")).withGrace(grace);
                case SESSIONS -> SessionWindows.ofInactivityGapAndGrace(steps(random.nextInt(6)), grace);
                case SLIDING -> SlidingWindows.ofTimeDifferenceAndGrace(steps(random.nextInt(9)), grace);
            };
        }

        private void build(StreamsBuilder builder, Object windows) {
            KGroupedStream<String, Long> grouped = builder.stream("in", Consumed.with(Serdes.String(), Serdes.Long()))
                    .groupByKey();
            WindowedKStream<String, Long> windowed = windows instanceof SessionWindows sessions
                    ? grouped.windowedBy(sessions)
                    : windows instanceof SlidingWindows sliding
                            ? grouped.windowedBy(sliding)
                            : grouped.windowedBy((Windows) windows);
            KTable<Windowed<String>, Long> sums = windowed.emitStrategy(
                            new EmitStrategy(results == Results.ON_WINDOW_CLOSE))
                    .onLate(late -> late.to("late"))
                    .reduce(Long::sum);
            if (results == Results.SUPPRESSED) {
                sums = sums.suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()));
            }
            sums.toStream().to("sums", Produced.with(WindowedSerde.withEnd(Serdes.String()), Serdes.Long()));
            sums.groupBy((key, sum) -> KeyValue.pair(key.key(), sum), Grouped.with(Serdes.String(), Serdes.Long()))
                    .reduce(Long::sum, (total, sum) -> total - sum, Materialized.as("totals"));
        }

        void play() {
            for (int index = 0; index < RECORDS; index++) {
                pipe(1L << index);
                disturb();
            }
            endInput();
            var late = driver.createOutputTopic(
                    "late", Serdes.String().deserializer(), Serdes.Long().deserializer());
            assertThat(late.readRecordsToList().stream().map(record -> record.value()))
                    .containsExactlyInAnyOrderElementsOf(models.stream()
                            .flatMap(model -> model.lateValues.stream())
                            .toList());
            assertThat(driver.counters().droppedLate.sum()).isZero();
            Map<String, Long> totals = table.entrySet().stream()
                    .collect(groupingBy(row -> row.getKey().key(), summingLong(Map.Entry::getValue)));
            ReadOnlyKeyValueStore<String, Long> regrouped = driver.getKeyValueStore("totals");
            totals.forEach((key, total) ->
                    assertThat(regrouped.get(key)).as("total of " + key).isEqualTo(total));
            driver.close();
        }

        private void pipe(long value) {
            eventTimeMs += stepMs * random.nextInt(random.nextInt(15) == 0 ? 25 : 3);
            long offset = random.nextInt(40) == 0
                    ? random.nextInt(100, 20_000)
                    : random.nextInt(3) == 0 ? -random.nextInt(12) : 0;
            var event =
                    new Event(KEYS.get(random.nextInt(KEYS.size())), value, Math.max(0, eventTimeMs + stepMs * offset));
            int partition = Utils.toPositive(Utils.murmur2(Utils.utf8(event.key()))) % models.size();
            if (!models.get(partition).isPartlyLate(event.timeMs())) {
                models.get(partition).add(event);
                lastRecordMs[partition] = driver.nowMs();
                driver.createInputTopic(
                                "in",
                                Serdes.String().serializer(),
                                Serdes.Long().serializer())
                        .pipeInput(event.key(), value, event.timeMs());
            }
        }

        private void disturb() {
            switch (random.nextInt(40)) {
                case 0, 1, 2, 3, 4, 5 -> {
                    driver.commit();
                    compare(results != Results.SUPPRESSED);
                }
                case 6, 7, 8 -> restart(driver::crash);
                case 9, 10 -> restart(driver::rebalance);
                case 11, 12 -> driver.checkpoint();
                case 13, 14 -> idle();
                case 15 -> endInput();
                default -> {}
            }
        }

        private void restart(Runnable action) {
            action.run();
            Arrays.fill(lastRecordMs, driver.nowMs());
        }

        private void idle() {
            driver.commit();
            driver.advanceWallClockTime(steps(random.nextInt(1, 20)));
            driver.commit();
            for (int partition = 0; partition < models.size(); partition++) {
                models.get(partition).idle(driver.nowMs(), driver.nowMs() - lastRecordMs[partition]);
            }
            compare(true);
        }

        private void endInput() {
            if (random.nextBoolean()) {
                restart(driver::rebalance);
            }
            driver.endInput();
            if (results != Results.UPDATES) {
                models.forEach(model -> model.end(driver.nowMs()));
            }
            compare(true);
        }

        /** A suppression may lag: only the changes that reach it move its clock. */
        private void compare(boolean complete) {
            for (var record : output.readRecordsToList()) {
                Long before =
                        record.value() == null ? table.remove(record.key()) : table.put(record.key(), record.value());
                assertThat(results == Results.UPDATES || (before == null && record.value() != null))
                        .as("%s is the only result", record)
                        .isTrue();
            }
            var expected = new HashMap<Windowed<String>, Long>();
            for (WindowModel model : models) {
                model.sums.forEach((key, sum) -> {
                    if (results == Results.UPDATES || model.isClosed(key.window())) {
                        expected.put(key, sum);
                    }
                });
            }
            if (!complete) {
                expected.keySet().retainAll(table.keySet());
            }
            assertThat(only(table, expected)).as("the rows that differ").isEqualTo(only(expected, table));
        }

        private static Map<Windowed<String>, Long> only(
                Map<Windowed<String>, Long> one, Map<Windowed<String>, Long> other) {
            var rest = new HashMap<>(one);
            rest.entrySet().removeAll(other.entrySet());
            return rest;
        }

        private Duration steps(int count) {
            return Duration.ofMillis(count * stepMs);
        }
    }
}
