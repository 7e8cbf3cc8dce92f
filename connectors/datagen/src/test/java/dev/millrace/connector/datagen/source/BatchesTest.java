package dev.millrace.connector.datagen.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatchesTest {

    private static final String FIELDS = "fields: {id: {sequence: {}}, user: {zipf: {max: 99}}, code: {uuid: {}}}\n";

    private final Map<String, String> settings = new HashMap<>(Map.of("kafka.topic", "t"));
    private final Map<Map<String, ?>, Map<String, ?>> offsets = new HashMap<>();

    private List<Batches> tasks(int count, String description) {
        settings.put("description", description);
        return new DatagenSourceConfig(settings)
                .taskSettings(count).stream()
                        .map(task -> new Batches(new DatagenSourceConfig(task), offsets))
                        .toList();
    }

    private static int recordsInTenSeconds(Batches task) {
        return IntStream.range(0, 10_000).map(ms -> task.next(ms, 0).size()).sum();
    }

    @Test
    void gives_the_same_records_through_crashes_and_changing_numbers_of_tasks() {
        String description = FIELDS + "count: 500";
        List<SourceRecord> expected = tasks(1, description).get(0).next(0, 0);
        var random = new Random(1);
        List<SourceRecord> committed = new ArrayList<>();

        for (int restart = 0; restart < 40; restart++) {
            for (Batches task : tasks(1 + random.nextInt(7), description)) {
                task.next(0, 0).stream().limit(random.nextInt(20)).forEach(record -> {
                    committed.add(record);
                    offsets.put(record.sourcePartition(), record.sourceOffset());
                });
            }
        }

        assertThat(committed).hasSize(500).containsExactlyInAnyOrderElementsOf(expected);
    }

    @ParameterizedTest
    @CsvSource({"1, 0.5, 5", "1, 3000, 30000", "5, 120, 1200"})
    void shares_the_rate_among_the_tasks(int tasks, String rate, int records) {
        assertThat(tasks(tasks, FIELDS + "rate: " + rate).stream()
                        .mapToInt(BatchesTest::recordsInTenSeconds)
                        .sum())
                .isCloseTo(records, within(records / 1000));
    }

    @Test
    void makes_up_for_one_second_of_a_long_pause() {
        Batches task = tasks(1, FIELDS + "rate: 10").get(0);

        assertThat(task.next(60_000, 0)).hasSize(11);
        assertThat(task.delayMs(60_000)).isEqualTo(100);
    }

    @Test
    void pauses_for_half_of_max_interval_on_average() {
        settings.put("max.interval", "20");

        assertThat(recordsInTenSeconds(tasks(2, FIELDS + "rate: 1").get(0))).isBetween(950, 1050);
    }

    @Test
    void prefers_iterations_and_the_key_field_to_the_description() {
        settings.putAll(Map.of("iterations", "3", "schema.keyfield", "id"));

        assertThat(tasks(2, FIELDS + "count: 1\nkey: user").get(1).next(0, 0))
                .extracting(SourceRecord::key)
                .containsExactly(2L, 4L, 6L);
    }

    @Test
    void shrinks_batches_of_large_records() {
        assertThat(tasks(1, "fields: {a: {letters: {length: 1000000}}}").get(0).next(0, 0))
                .hasSize(8);
    }
}
