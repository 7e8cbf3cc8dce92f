package dev.millrace.streams.operator.stream;

import static dev.millrace.streams.operator.TextDriver.read;
import static dev.millrace.streams.operator.TextDriver.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.Grouped;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.operator.TextDriver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.apache.kafka.common.serialization.BytesDeserializer;
import org.junit.jupiter.api.Test;

class DeduplicateOperatorTest {

    private static final int SEEDS = 30 * Integer.getInteger("seeds", 1);
    private static final Duration TEN_MS = Duration.ofMillis(10);

    private final StreamsBuilder builder = new StreamsBuilder();
    private final KStream<String, String> in = read(builder, "in");

    private List<String> passing(long... timestampsMs) {
        write(in.deduplicate(TEN_MS), "out");
        try (var test = new TextDriver(builder)) {
            Arrays.stream(timestampsMs).forEach(timeMs -> test.pipe("in", "a", "x", timeMs));
            return test.lines("out");
        }
    }

    @Test
    void a_duplicate_does_not_extend_the_time() {
        assertThat(passing(0, 6, 10, 11, 21, 22)).containsExactly("a=x@0", "a=x@11", "a=x@22");
    }

    @Test
    void an_earlier_timestamp_is_a_duplicate_too() {
        assertThat(passing(50, 40, 39, 30)).containsExactly("a=x@50", "a=x@39");
    }

    @Test
    void a_record_whose_original_has_expired_passes_once() {
        assertThat(passing(0, 100, 0, 0)).containsExactly("a=x@0", "a=x@100", "a=x@0");
    }

    @Test
    void equal_ids_meet_from_all_partitions_and_records_keep_their_keys() {
        write(in.deduplicate((key, value) -> value == null ? null : value.length(), TEN_MS), "out");

        try (var test = new TextDriver(builder, Map.of(), 4)) {
            List.of("a", "b", "c", "d").forEach(key -> test.pipe("in", key, "x", 1));
            test.pipe("in", null, "xx", 2);
            test.pipe("in", "e", null, 3);
            test.pipe("in", "e", null, 3);

            assertThat(test.lines("out")).containsExactly("a=x@1", "null=xx@2", "e=null@3", "e=null@3");
        }
    }

    @Test
    void a_changed_key_is_repartitioned_and_records_without_one_pass() {
        write(in.selectKey((key, value) -> value).deduplicate(TEN_MS), "out");

        try (var test = new TextDriver(builder, Map.of(), 4)) {
            for (String key : List.of("a", "b")) {
                test.pipe("in", key, "x", 1);
                test.pipe("in", key, null, 1);
            }

            assertThat(test.lines("out")).containsExactly("x=x@1", "null=null@1", "null=null@1");
        }
    }

    @Test
    void expired_records_are_deleted_from_the_changelog() {
        in.deduplicate(TEN_MS, Grouped.as("seen"));

        try (var test = new TextDriver(builder)) {
            for (int timeMs = 0; timeMs < 200; timeMs++) {
                test.pipe("in", "k" + timeMs, "x", timeMs);
            }

            assertThat(test.driver
                            .createOutputTopic("test-seen-changelog", new BytesDeserializer(), new BytesDeserializer())
                            .readKeyValuesToMap()
                            .values())
                    .filteredOn(Objects::nonNull)
                    .hasSize(21);
        }
    }

    @Test
    void random_input_gives_the_straight_result_through_crashes_and_rebalances() {
        record Passed(String key, long timeMs, long arrivalMs) {}
        write(in.deduplicate(TEN_MS), "out");
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new Random(seed);
            int partitions = 1 + seed % 3;
            long[] clocksMs = new long[partitions];
            var passed = new ArrayList<Passed>();
            var expected = new ArrayList<String>();
            try (var test = new TextDriver(builder, Map.of(), partitions)) {
                test.driver.commitWhenTold();
                for (int step = 0; step < 150; step++) {
                    String key = "k" + random.nextInt(8);
                    long timeMs = 50 + step - random.nextInt(random.nextInt(4) == 0 ? 50 : 5);
                    int partition = TextDriver.partitionOf(key, partitions);
                    long clockMs = Math.max(clocksMs[partition], timeMs);
                    clocksMs[partition] = clockMs;
                    boolean exact = timeMs >= clockMs - 10;
                    if (passed.stream()
                            .noneMatch(earlier -> earlier.key().equals(key)
                                    && Math.abs(earlier.timeMs() - timeMs) <= 10
                                    && (exact || clockMs <= earlier.arrivalMs() + 20))) {
                        passed.add(new Passed(key, timeMs, clockMs));
                        expected.add(TextDriver.line(key, "v" + step, timeMs));
                    }
                    test.pipe("in", key, "v" + step, timeMs);
                    test.disturb(random);
                }
                test.driver.commit();

                assertThat(test.lines("out")).as("seed %d", seed).containsExactlyInAnyOrderElementsOf(expected);
            }
        }
    }
}
