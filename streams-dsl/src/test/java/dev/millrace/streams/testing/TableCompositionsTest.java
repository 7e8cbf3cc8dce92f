package dev.millrace.streams.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.process.RecordCollector;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Joins and aggregates of tables end with the rows of a straight computation, under any schedule. {@code -Dseeds=N} runs N times as many graphs. */
class TableCompositionsTest {

    private static final int GRAPHS = 25 * Integer.getInteger("seeds", 1);
    private static final long FIRST_SEED = Long.getLong("seed", 1);
    private static final int ROUNDS = 6;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, Integer.MAX_VALUE})
    void each_table_has_the_right_rows_whenever_the_input_is_drained(int cachedKeysMax) {
        int rows = 0;
        for (long seed = FIRST_SEED; seed < FIRST_SEED + GRAPHS; seed++) {
            rows += run(seed, cachedKeysMax);
        }
        assertThat(rows).as("rows compared").isGreaterThan(GRAPHS * ROUNDS);
    }

    private static int run(long seed, int cachedKeysMax) {
        var random = new Random(Objects.hash(seed, cachedKeysMax) * 0x9E3779B97F4A7C15L);
        var graph = new Composition(random);
        var schedule = new RandomSchedule(graph.builder.build(), graph.inputPartitions, cachedKeysMax, random);
        List<String> topics = List.copyOf(graph.inputPartitions.keySet());
        var expected = new HashMap<String, Map<String, Integer>>();
        topics.forEach(topic -> expected.put(topic, new HashMap<>()));
        int compared = 0;
        for (int round = 0; round < ROUNDS; round++) {
            int keys = random.nextInt(1, Composition.KEYS.size() + 1);
            for (int count = random.nextInt(30); count > 0; count--) {
                String topic = topics.get(random.nextInt(topics.size()));
                String key = Composition.KEYS.get(random.nextInt(keys));
                Integer value = random.nextInt(3) == 0 ? null : random.nextInt(1, 16);
                expected.get(topic).compute(key, (same, old) -> value);
                byte[] bytes = Serdes.Integer().serializer().serialize(topic, value);
                schedule.append(
                        topic,
                        RecordCollector.BY_KEY,
                        key.getBytes(StandardCharsets.UTF_8),
                        bytes,
                        random.nextInt(100));
                schedule.advance();
            }
            schedule.drain();
            for (Composition.Table table : graph.tables) {
                expected.put(table.name(), table.rows().apply(expected));
                assertThat(lastValues(schedule.read(table.name())))
                        .as("seed %d, round %d, %s of: %s", seed, round, table.name(), graph)
                        .isEqualTo(expected.get(table.name()));
                compared += expected.get(table.name()).size();
            }
        }
        return compared;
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
