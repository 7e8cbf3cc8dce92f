package dev.millrace.streams.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.EmitStrategy;
import dev.millrace.streams.kstream.Grouped;
import dev.millrace.streams.kstream.JoinWindows;
import dev.millrace.streams.kstream.KGroupedStream;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.streams.kstream.SessionWindows;
import dev.millrace.streams.kstream.SlidingWindows;
import dev.millrace.streams.kstream.Suppressed;
import dev.millrace.streams.kstream.TimeWindowedKStream;
import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.process.progress.WatermarkTracker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Input partitions that are read at different speeds give the results of one partition in time order. {@code -Dseeds=N} runs N times as many seeds.
 */
@Tag("long")
class BacklogTest {

    private static final int SEEDS = 5 * Integer.getInteger("seeds", 1);
    private static final int PARTITIONS = 4;
    private static final int RECORDS = 120;
    private static final int KEYS = 5;
    private static final Duration SPAN = Duration.ofMillis(20);
    private static final EmitStrategy FINAL = EmitStrategy.onWindowClose();
    private static final Consumed<String, String> TEXT = Consumed.with(Serdes.String(), Serdes.String());
    private static final Suppressed<Windowed<?>> UNTIL_CLOSED =
            Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded());

    /** Records with this value come last, and move all clocks far ahead. */
    private static final String LAST = "last";

    /** @param updates whether only the last result of each key counts */
    private record Case(String name, boolean updates, Function<StreamsBuilder, KStream<String, String>> operators) {
        Topology build() {
            var builder = new StreamsBuilder();
            operators.apply(builder).to("out", Produced.with(Serdes.String(), Serdes.String()));
            return builder.build();
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private record Event(String topic, int partition, String key, String value, long timestampMs) {}

    static Stream<Case> cases() {
        var tumbling = TimeWindows.ofSizeAndGrace(SPAN, Duration.ZERO);
        var longer = TimeWindows.ofSizeAndGrace(SPAN.multipliedBy(3), Duration.ZERO);
        var sessions = SessionWindows.ofInactivityGapAndGrace(SPAN, Duration.ZERO);
        var sliding = SlidingWindows.ofTimeDifferenceAndGrace(SPAN, Duration.ZERO);
        return Stream.of(
                new Case(
                        "final results",
                        false,
                        builder -> rows(finals(grouped(builder).windowedBy(tumbling)))),
                new Case(
                        "updates",
                        true,
                        builder -> rows(grouped(builder)
                                .windowedBy(longer.advanceBy(SPAN))
                                .reduce(BacklogTest::union))),
                new Case(
                        "sessions",
                        false,
                        builder -> rows(grouped(builder)
                                .windowedBy(sessions)
                                .emitStrategy(FINAL)
                                .reduce(BacklogTest::union))),
                new Case(
                        "sliding windows",
                        false,
                        builder -> rows(finals(grouped(builder).windowedBy(sliding)))),
                new Case(
                        "suppress",
                        false,
                        builder -> rows(grouped(builder)
                                .windowedBy(tumbling)
                                .reduce(BacklogTest::union)
                                .suppress(UNTIL_CLOSED))),
                new Case(
                        "suppress after a repartition topic",
                        false,
                        builder -> rows(grouped(builder)
                                .windowedBy(tumbling)
                                .reduce(BacklogTest::union)
                                .groupBy((row, ids) -> KeyValue.pair(new Windowed<>("all", row.window()), ids))
                                .reduce(BacklogTest::union, (all, replaced) -> all)
                                .suppress(UNTIL_CLOSED))),
                new Case(
                        "suppress until a limit",
                        true,
                        builder -> rows(grouped(builder)
                                .windowedBy(tumbling)
                                .reduce(BacklogTest::union)
                                .suppress(Suppressed.untilTimeLimit(SPAN, Suppressed.BufferConfig.unbounded())))),
                new Case(
                        "two repartition topics",
                        false,
                        builder -> rows(finals(input(builder, "in")
                                .selectKey((key, id) -> id + " " + key)
                                .repartition()
                                .groupBy((key, id) -> key.substring(key.indexOf(' ') + 1))
                                .windowedBy(tumbling)))),
                new Case(
                        "windows of final results",
                        false,
                        builder -> rows(finals(regrouped(finals(grouped(builder).windowedBy(tumbling)))
                                .windowedBy(longer)))),
                new Case(
                        "windows of suppressed sessions",
                        false,
                        builder -> rows(finals(regrouped(grouped(builder)
                                        .windowedBy(sessions)
                                        .reduce(BacklogTest::union)
                                        .suppress(UNTIL_CLOSED))
                                .windowedBy(TimeWindows.ofSizeAndGrace(SPAN.multipliedBy(3), SPAN))))),
                new Case("joined final results", false, builder -> {
                    TimeWindowedKStream<String, String> windows =
                            grouped(builder).windowedBy(tumbling);
                    return rows(finals(windows).join(finals(windows), BacklogTest::union));
                }),
                new Case(
                        "joined windows of two topics",
                        true,
                        builder -> rows(grouped(builder)
                                .windowedBy(longer)
                                .reduce(BacklogTest::union)
                                .outerJoin(
                                        input(builder, "other")
                                                .groupBy((key, id) -> key)
                                                .windowedBy(longer)
                                                .reduce(BacklogTest::union),
                                        (left, right) -> left + "+" + right))),
                new Case("outer join", false, BacklogTest::joined),
                new Case(
                        "windows of an outer join",
                        false,
                        builder -> rows(finals(joined(builder)
                                .groupBy((key, ids) -> "all")
                                .windowedBy(
                                        TimeWindows.ofSizeAndGrace(SPAN.multipliedBy(3), SPAN.multipliedBy(100)))))),
                new Case(
                        "deduplicate",
                        false,
                        builder -> input(builder, "in")
                                .mapValues(id -> id.equals(LAST) ? id : "triple " + Integer.parseInt(id) / 3)
                                .selectKey((key, triple) -> triple)
                                .deduplicate(SPAN)));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void no_record_is_lost_and_all_windows_close(Case tested) {
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new Random(seed);
            List<Event> events = events(random);
            boolean exactlyOnce = random.nextBoolean();
            var application = new SkewedApplication(tested.build(), PARTITIONS, exactlyOnce, random.nextInt(3) * 4);
            run(application, events, random.nextInt(2) * 15_000L, random);

            List<String> results = results(tested, application.read("out"));
            assertThat(exactlyOnce ? results : results.stream().distinct().toList())
                    .as("seed %d", seed)
                    .isNotEmpty()
                    .isEqualTo(results(tested, inOrder(tested, events)));
            assertThat(application.counters.droppedLate.sum())
                    .as("seed %d", seed)
                    .isZero();
            assertThat(application.isSettled()).as("seed %d", seed).isTrue();
        }
    }

    @Test
    void a_record_is_late_only_by_its_own_partition_and_always_by_its_own_key() {
        var tested = new Case("late records", false, builder -> {
            var late = new ArrayList<KStream<String, String>>();
            input(builder, "in")
                    .repartition()
                    .groupBy((key, id) -> key)
                    .windowedBy(TimeWindows.ofSizeAndGrace(SPAN, SPAN))
                    .onLate(late::add)
                    .count();
            return late.get(0);
        });
        long spanMs = SPAN.toMillis();
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new Random(seed);
            var events = new ArrayList<Event>();
            var always = new HashSet<String>();
            var possibly = new HashSet<String>();
            var reachedMs = new HashMap<Object, Long>();
            for (int id = 0; id < RECORDS; id++) {
                var event = new Event(
                        "in",
                        random.nextInt(2),
                        "k" + random.nextInt(KEYS),
                        "" + id,
                        1_000 + 2L * id - random.nextLong(5 * spanMs));
                long closingMs = (event.timestampMs() / spanMs + 2) * spanMs;
                if (reachedMs.merge(event.partition(), event.timestampMs(), Math::max) >= closingMs) {
                    possibly.add(event.key() + "=" + id);
                }
                if (reachedMs.merge(List.of(event.partition(), event.key()), event.timestampMs(), Math::max)
                        >= closingMs) {
                    always.add(event.key() + "=" + id);
                }
                events.add(event);
            }
            var application = new SkewedApplication(tested.build(), PARTITIONS, true, 0);
            run(application, events, 0, random);

            assertThat(always).isNotEmpty();
            assertThat(application.read("out"))
                    .as("seed %d", seed)
                    .doesNotHaveDuplicates()
                    .containsAll(always)
                    .isSubsetOf(possibly);
        }
    }

    @ParameterizedTest
    @CsvSource({"true, '1,2', 0", "false, 2, 1"})
    void only_an_endless_input_gives_up_the_held_result_of_a_quiet_partition(boolean finite, String ids, long late) {
        var windows = TimeWindows.ofSizeAndGrace(SPAN, Duration.ZERO);
        var tested = new Case(
                "two levels",
                false,
                builder -> rows(finals(
                        regrouped(finals(grouped(builder).windowedBy(windows))).windowedBy(windows))));
        var application = new SkewedApplication(tested.build(), PARTITIONS, true, 0);
        application.inputIsFinite = finite;

        // The two keys are in different partitions of the repartition topic.
        application.produce("in", 0, "a", "1", 1_000);
        application.produce("in", 0, "d", "2", 1_000);
        application.produce("in", 0, "d", "3", 2_000);
        application.produce("in", 0, "d", "4", 3_000);
        application.settleAfter(WatermarkTracker.QUIET_MS);
        application.settleAfter(Duration.ofMinutes(1).toMillis());
        application.produce("in", 0, "a", "5", 4_000);
        application.settleAfter(WatermarkTracker.QUIET_MS);

        assertThat(application.read("out")).containsExactly("all@1000-1020=" + ids);
        assertThat(application.counters.droppedLate.sum()).isEqualTo(late);
    }

    /** Returns events in time order. One partition is empty, one has only records that are filtered out, and one may end early. */
    private static List<Event> events(Random random) {
        var events = new ArrayList<Event>();
        int batch = 1 + random.nextInt(2) * random.nextInt(30);
        int sharedUntil = random.nextInt(2 * RECORDS);
        int partition = 0;
        long timeMs = 1_000;
        for (int id = 0; id < RECORDS; id++) {
            timeMs += 1 + random.nextInt(8);
            partition = id % batch == 0 ? random.nextInt(id < sharedUntil ? 2 : 1) : partition;
            String topic = random.nextInt(3) == 0 ? "other" : "in";
            events.add(new Event(topic, partition, "k" + random.nextInt(KEYS), "" + id, timeMs));
            events.add(new Event(topic, 2, "k", "", timeMs));
        }
        // Only a record moves a clock, so these have to reach all partitions, also where the window is part of the key.
        for (int round = 1; round <= 16; round++) {
            for (int key = 0; key < KEYS; key++) {
                events.add(new Event("in", 0, "k" + key, LAST, round * 100_000L));
            }
        }
        return events;
    }

    /** Runs the tasks at random speeds. A producer writes the input within the given time, and lags in some partitions unless that is zero. */
    private static void run(SkewedApplication application, List<Event> events, long loadMs, Random random) {
        int[] lagsMs = random.ints(PARTITIONS, 0, loadMs == 0 ? 1 : (int) WatermarkTracker.QUIET_MS - 500)
                .toArray();
        var unwritten = new TreeMap<Long, List<Event>>();
        for (int index = 0; index < events.size(); index++) {
            Event event = events.get(index);
            unwritten
                    .computeIfAbsent(
                            loadMs * index / events.size() + lagsMs[event.partition()], first -> new ArrayList<>())
                    .add(event);
        }
        int[] speeds = random.ints(application.tasks.size(), 0, 4).toArray();
        Runnable work = () -> {
            int index = random.nextInt(speeds.length);
            SkewedApplication.Task task = application.tasks.get(index);
            task.process(random.nextInt(1 + speeds[index] * speeds[index]));
            switch (random.nextInt(20)) {
                case 0 -> task.crash();
                case 1 -> task.checkpoint();
                case 2, 3, 4, 5, 6, 7, 8 -> task.commit(random::nextBoolean);
                default -> {}
            }
        };
        for (; application.nowMs < 20_000; application.nowMs += 25) {
            Map<Long, List<Event>> due = unwritten.headMap(application.nowMs, true);
            due.values().stream()
                    .flatMap(List::stream)
                    .forEach(event -> application.produce(
                            event.topic(), event.partition(), event.key(), event.value(), event.timestampMs()));
            due.clear();
            if (random.nextInt(400) == 0) {
                application.restart();
            } else if (random.nextInt(10) == 0) {
                application.check(work);
            }
            work.run();
        }
        application.settleAfter(WatermarkTracker.QUIET_MS);
    }

    private static List<String> inOrder(Case tested, List<Event> events) {
        try (var driver = new TopologyDriver(tested.build())) {
            Serde<String> text = Serdes.String();
            for (Event event : events) {
                driver.pipe(
                        event.topic(),
                        Utils.utf8(event.key()),
                        Utils.utf8(event.value()),
                        new RecordHeaders(),
                        event.timestampMs());
            }
            assertThat(driver.counters().droppedLate.sum()).isZero();
            return driver
                    .createOutputTopic("out", text.deserializer(), text.deserializer())
                    .readKeyValuesToList()
                    .stream()
                    .map(result -> result.key + "=" + result.value)
                    .toList();
        }
    }

    private static List<String> results(Case tested, List<String> output) {
        var latest = new HashMap<String, String>();
        output.forEach(result -> latest.put(result.substring(0, result.indexOf('=')), result));
        return (tested.updates() ? latest.values() : output)
                .stream().filter(result -> !result.contains(LAST)).sorted().toList();
    }

    private static KStream<String, String> input(StreamsBuilder builder, String topic) {
        return builder.stream(topic, TEXT).filter((key, id) -> !id.isEmpty());
    }

    private static KGroupedStream<String, String> grouped(StreamsBuilder builder) {
        return input(builder, "in").groupBy((key, id) -> key);
    }

    private static KGroupedStream<String, String> regrouped(KTable<Windowed<String>, String> table) {
        return table.toStream().groupBy((window, ids) -> "all", Grouped.with(Serdes.String(), Serdes.String()));
    }

    private static KStream<String, String> joined(StreamsBuilder builder) {
        return input(builder, "in")
                .repartition()
                .outerJoin(
                        input(builder, "other").repartition(),
                        (left, right) -> left + "+" + right,
                        JoinWindows.ofTimeDifferenceAndGrace(SPAN, Duration.ZERO));
    }

    private static KTable<Windowed<String>, String> finals(TimeWindowedKStream<String, String> windows) {
        return windows.emitStrategy(FINAL).reduce(BacklogTest::union);
    }

    private static KStream<String, String> rows(KTable<Windowed<String>, String> table) {
        return table.toStream((row, ids) ->
                row.key() + "@" + row.window().start() + "-" + row.window().end());
    }

    /** The result depends neither on the order of the records nor on their repetition. */
    private static String union(String some, String others) {
        return Stream.of(some, others)
                .flatMap(ids -> Arrays.stream(ids.split(",")))
                .distinct()
                .sorted()
                .collect(Collectors.joining(","));
    }
}
