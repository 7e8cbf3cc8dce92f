package dev.millrace.streams.operator.rank;

import static java.util.Comparator.reverseOrder;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.CalendarWindows;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.streams.kstream.Rank;
import dev.millrace.streams.kstream.Ranked;
import dev.millrace.streams.kstream.SessionWindows;
import dev.millrace.streams.kstream.SlidingWindows;
import dev.millrace.streams.kstream.Suppressed;
import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.testing.TestOutputTopic;
import dev.millrace.streams.testing.TopologyDriver;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares rankings with a straight computation, over commits, checkpoints, crashes and rebalances. {@code -Dseeds} runs more. */
@Tag("long")
class RandomRankingsTest {

    private static final Serde<String> TEXT = Serdes.String();
    private static final Serde<Long> NUMBER = Serdes.Long();
    private static final long WINDOW_MS = 100;
    private static final long GRACE_MS = 50;

    private final StreamsBuilder builder = new StreamsBuilder();
    private final Map<String, Long> rows = new HashMap<>();
    private final Map<String, String> seen = new HashMap<>();

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("seeds", 8));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void rows_that_rise_fall_move_and_leave(long seed) {
        var random = new Random(seed);
        int size = 1 + random.nextInt(5);
        int groups = 1 + random.nextInt(3);
        BiFunction<String, Long, Long> grouping = (key, value) -> value % groups;
        write(builder.table("in", Consumed.with(TEXT, NUMBER)).topN(size, grouping::apply, reverseOrder()), key -> key);

        try (var driver = start(random)) {
            var in = driver.createInputTopic("in", TEXT.serializer(), NUMBER.serializer());
            var out = driver.createOutputTopic("out", TEXT.deserializer(), TEXT.deserializer());
            for (int step = 0; step < 1_000; step++) {
                // In every second phase the leaders fall, which uses the reserve up.
                boolean falls = step / 250 % 2 == 1 && !rows.isEmpty() && random.nextInt(4) > 0;
                String key = falls
                        ? Collections.max(rows.entrySet(), Map.Entry.comparingByValue())
                                .getKey()
                        : "k" + random.nextInt(200);
                Long value = random.nextInt(falls ? 2 : 10) == 0 ? null : Long.valueOf(random.nextInt(falls ? 20 : 90));
                rows.compute(key, (same, before) -> value);
                in.pipeInput(key, value);
                if (disturb(driver, random)) {
                    assertThat(read(out)).as("seed %d, step %d", seed, step).isEqualTo(straight(size, grouping));
                }
            }
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void sums_of_windows_that_close(long seed) {
        var random = new Random(seed);
        int size = 1 + random.nextInt(5);
        long groupMs = WINDOW_MS * List.of(1, 3, 1_000).get(random.nextInt(3));
        write(
                builder.stream("in", Consumed.with(TEXT, NUMBER))
                        .groupByKey()
                        .windowedBy(
                                TimeWindows.ofSizeAndGrace(Duration.ofMillis(WINDOW_MS), Duration.ofMillis(GRACE_MS)))
                        .reduce(Long::sum)
                        .filter((key, sum) -> sum != 0)
                        .topN(size, (key, sum) -> key.window().start() / groupMs, reverseOrder()),
                key -> row(key.key(), key.window().start()));
        BiFunction<String, Long, Long> grouping =
                (key, sum) -> Long.parseLong(key.substring(key.indexOf('@') + 1)) / groupMs;

        try (var driver = start(random)) {
            var in = driver.createInputTopic("in", TEXT.serializer(), NUMBER.serializer());
            var out = driver.createOutputTopic("out", TEXT.deserializer(), TEXT.deserializer());
            for (long nowMs = GRACE_MS; nowMs < 1_000; nowMs++) {
                String key = "k" + random.nextInt(10, 70);
                long timeMs = nowMs - random.nextLong(GRACE_MS);
                long amount = random.nextInt(-9, 10);
                rows.merge(row(key, timeMs - timeMs % WINDOW_MS), amount, Long::sum);
                rows.values().remove(0L);
                in.pipeInput(key, amount, timeMs);
                if (disturb(driver, random)) {
                    assertThat(read(out)).as("seed %d, time %d", seed, nowMs).isEqualTo(straight(size, grouping));
                }
            }
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void all_kinds_of_windows_rank_the_rows_that_they_send(long seed) {
        var random = new Random(seed);
        Duration hours = Duration.ofHours(6);
        var grouped = builder.stream("in", Consumed.with(TEXT, NUMBER)).groupByKey();
        KTable<Windowed<String>, Long> sums = switch ((int) (seed % 4)) {
            case 0 ->
                grouped.windowedBy(SessionWindows.ofInactivityGapAndGrace(hours, hours))
                        .reduce(Long::sum);
            case 1 ->
                grouped.windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(hours, hours))
                        .reduce(Long::sum);
            case 2 ->
                grouped.windowedBy(CalendarWindows.ofDays(ZoneId.of("Europe/Paris")))
                        .reduce(Long::sum);
            default ->
                grouped.windowedBy(TimeWindows.ofSizeAndGrace(hours, hours)).reduce(Long::sum);
        };
        if (seed / 4 % 2 == 1) {
            sums = sums.suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()));
        }
        Function<Windowed<String>, String> keys = key -> "%s@%012d"
                        .formatted(
                                key.key(),
                                key.window().start() + Duration.ofDays(1).toMillis())
                + "-" + key.window().end();
        sums.toStream((key, sum) -> keys.apply(key)).to("sums", Produced.with(TEXT, NUMBER));
        write(sums.topN(3, (key, sum) -> sum & 1, reverseOrder()), keys);

        try (var driver = start(random)) {
            var in = driver.createInputTopic("in", TEXT.serializer(), NUMBER.serializer());
            var sent = driver.createOutputTopic("sums", TEXT.deserializer(), NUMBER.deserializer());
            var out = driver.createOutputTopic("out", TEXT.deserializer(), TEXT.deserializer());
            for (int hour = 20; hour < 320; hour++) {
                in.pipeInput(
                        "k" + random.nextInt(8),
                        random.nextLong(-9, 10),
                        Duration.ofHours(hour - random.nextInt(15)).toMillis());
                if (disturb(driver, random)) {
                    sent.readKeyValuesToList().forEach(row -> rows.compute(row.key, (key, before) -> row.value));
                    assertThat(read(out))
                            .as("seed %d, hour %d", seed, hour)
                            .isEqualTo(straight(3, (key, sum) -> sum & 1));
                }
            }
        }
    }

    /** Returns text that sorts by key and window. */
    private static String row(String key, long startMs) {
        return key + "@" + Long.toString(100_000 + startMs).substring(1);
    }

    private static <K> void write(KTable<Rank<Long>, Ranked<K, Long>> ranks, Function<K, String> keys) {
        ranks.mapValues(row -> keys.apply(row.key()) + "=" + row.value())
                .toStream((rank, row) -> rank.group() + "#" + rank.rank())
                .to("out", Produced.with(TEXT, TEXT));
    }

    private TopologyDriver start(Random random) {
        Map<String, ?> config = random.nextBoolean() ? Map.of() : Map.of("statestore.cache.max.bytes", 0);
        var driver = new TopologyDriver(builder.build(), config, 1 + random.nextInt(4));
        driver.commitWhenTold();
        return driver;
    }

    /** Returns whether all input is committed. */
    private static boolean disturb(TopologyDriver driver, Random random) {
        int choice = random.nextInt(100);
        switch (choice) {
            case 0 -> driver.checkpoint();
            case 1 -> driver.rebalance();
            case 2, 3, 4, 5, 6, 7, 8, 9 -> driver.commit();
            case 10, 11 -> driver.crash();
            default -> {}
        }
        return choice < 10;
    }

    private Map<String, String> read(TestOutputTopic<String, String> out) {
        out.readKeyValuesToList().forEach(change -> seen.compute(change.key, (rank, before) -> change.value));
        return seen;
    }

    private Map<String, String> straight(int size, BiFunction<String, Long, Long> grouping) {
        var ranks = new HashMap<String, String>();
        rows.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed().thenComparing(Map.Entry.comparingByKey()))
                .collect(groupingBy(row -> grouping.apply(row.getKey(), row.getValue())))
                .forEach((group, sorted) -> {
                    for (int place = 0; place < Math.min(size, sorted.size()); place++) {
                        ranks.put(group + "#" + (place + 1), sorted.get(place).toString());
                    }
                });
        return ranks;
    }
}
