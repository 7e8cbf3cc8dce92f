package dev.millrace.streams.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.EmitStrategy;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.SessionWindows;
import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.process.RecordCollector;
import dev.millrace.streams.process.progress.CaughtUpTimes;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Graphs of tables end with the rows of a straight computation, under any schedule. {@code -Dseeds=N} runs N times as many graphs. */
class TableCompositionsTest {

    private static final int GRAPHS = 25 * Integer.getInteger("seeds", 1);
    private static final long FIRST_SEED = Long.getLong("seed", 1);
    private static final int ROUNDS = 6;

    /** Longer than the records of a round, with their windows and grace periods. */
    private static final long ROUND_MS = 1000;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, Integer.MAX_VALUE})
    void each_table_has_the_right_rows_whenever_the_input_is_drained(int cachedKeysMax) {
        runAll(cachedKeysMax, false);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, Integer.MAX_VALUE})
    @Tag("long")
    void windows_rankings_and_calls_have_the_right_rows_whenever_the_input_is_idle_or_has_ended(int cachedKeysMax) {
        runAll(cachedKeysMax, true);
    }

    @Test
    void final_sessions_are_joined_although_the_two_sides_close_in_different_transactions() {
        var builder = new StreamsBuilder();
        var sessions = builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey()
                .windowedBy(SessionWindows.ofInactivityGapAndGrace(Duration.ZERO, Duration.ofMillis(100)))
                .emitStrategy(EmitStrategy.onWindowClose());
        KTable<Windowed<String>, Long> counts = sessions.count();
        counts.toStream().to("counts");
        counts.join(sessions.reduce(String::concat), (count, text) -> text)
                .toStream()
                .to("joined");
        var schedule = new RandomSchedule(builder.build(), Map.of("in", 1), 0, new Random(FIRST_SEED));
        for (int timeMs = 0; timeMs < 100; timeMs++) {
            schedule.append("in", 0, Utils.utf8("a"), Utils.utf8("x"), timeMs);
        }
        schedule.closeWindows(CaughtUpTimes.END);
        assertThat(schedule.read("joined")).hasSize(100);
    }

    private static void runAll(int cachedKeysMax, boolean timed) {
        int rows = 0;
        for (long seed = FIRST_SEED; seed < FIRST_SEED + GRAPHS; seed++) {
            var random = new Random(Objects.hash(seed, cachedKeysMax) * 0x9E3779B97F4A7C15L);
            var graph = new Composition(random, timed);
            try {
                rows += run(graph, cachedKeysMax, timed, random);
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + graph, e);
            }
        }
        assertThat(rows).as("rows compared").isGreaterThan(GRAPHS * ROUNDS);
    }

    private static int run(Composition graph, int cachedKeysMax, boolean timed, Random random) {
        var schedule = new RandomSchedule(graph.builder.build(), graph.inputPartitions, cachedKeysMax, random);
        int compared = 0;
        for (int round = 1; round <= (timed ? ROUNDS / 2 : ROUNDS); round++) {
            write(graph, schedule, round * ROUND_MS, timed ? RandomWindows.GRACE.toMillis() : 100, random);
            if (timed) {
                schedule.closeWindows(random.nextBoolean() ? CaughtUpTimes.END : (round + 1) * ROUND_MS - 1);
            } else {
                schedule.drain();
            }
            for (ModelTable table : graph.tables) {
                assertThat(lastValues(schedule.read(table.name())))
                        .as("round %d, %s", round, table.name())
                        .isEqualTo(table.compute());
                compared += table.rows().size();
            }
        }
        return compared;
    }

    private static void write(
            Composition graph, RandomSchedule schedule, long startMs, long disorderMs, Random random) {
        List<String> topics = List.copyOf(graph.inputPartitions.keySet());
        int keys = random.nextInt(1, Composition.KEYS.size() + 1);
        long nowMs = startMs;
        for (int count = random.nextInt(30); count > 0; count--) {
            String topic = topics.get(random.nextInt(topics.size()));
            nowMs += random.nextInt(8);
            var record = new TestRecord<>(
                    Composition.KEYS.get(random.nextInt(keys)),
                    random.nextInt(3) == 0 ? null : random.nextInt(1, 16),
                    nowMs + random.nextLong(disorderMs));
            graph.input.get(topic).add(record);
            byte[] value = Serdes.Integer().serializer().serialize(topic, record.value());
            schedule.append(topic, RecordCollector.BY_KEY, Utils.utf8(record.key()), value, record.timestampMs());
            schedule.advance();
        }
    }

    private static Map<String, Integer> lastValues(List<ConsumerRecord<byte[], byte[]>> records) {
        var rows = new HashMap<String, Integer>();
        for (ConsumerRecord<byte[], byte[]> record : records) {
            Integer value = Serdes.Integer().deserializer().deserialize(record.topic(), record.value());
            rows.compute(new String(record.key(), StandardCharsets.UTF_8), (key, old) -> value);
        }
        return rows;
    }
}
