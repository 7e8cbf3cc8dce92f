package dev.millrace.streams.kafka.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.kafka.OnKafka44;
import dev.millrace.streams.kafka.lowering.NativeSteps;
import dev.millrace.streams.kafka.test.QuietKafkaLog;
import dev.millrace.testing.Sample;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.kafka.streams.StreamsConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares random topologies on our driver and on Kafka's. {@code -Dseeds=N} runs more, {@code -Dseed=N} starts at one, and
 * {@code -Dpersistent=true} gives all of them the default stores.
 */
@ExtendWith(QuietKafkaLog.class)
@Tag("long")
class RandomTopologiesTest {

    @TempDir
    Path folder;

    static LongStream seeds() {
        long first = Long.getLong("seed", 0);
        LongStream seeds = LongStream.range(first, first + Long.getLong("seeds", Operator.values().length));
        // The first run, with the project's own release of Kafka, has a seed for each operator.
        boolean isSampled = System.getProperty(OnKafka44.JARS) != null && Long.getLong("seeds") == null;
        return isSampled ? Sample.of(10, seeds.boxed().toList()).stream().mapToLong(Long::longValue) : seeds;
    }

    static LongStream fewerSeeds() {
        return seeds().limit(Long.getLong("seeds", Sample.isWhole() ? 8 : 4));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void give_the_same_records_and_changelogs(long seed) {
        compare(new Scenario(seed, Schedule.STEADY, folder));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("fewerSeeds")
    void give_the_same_records_across_restarts(long seed) {
        compare(new Scenario(seed, Schedule.RESTARTS, folder));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("fewerSeeds")
    void give_the_same_final_tables_with_partitions_rare_commits_and_crashes(long seed) {
        compare(new Scenario(seed, Schedule.TURBULENT, folder));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void give_the_same_records_with_rare_commits_whether_steps_are_native_or_not(long seed) {
        var scenario = new Scenario(seed, Schedule.STEADY, folder);
        scenario.config.put(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, 1L << 24);
        Map<String, List<String>> lowered = Runs.withRareCommits(scenario);
        scenario.config.put(NativeSteps.ENABLED, false);
        assertThat(lowered).as("-Dseed=%d -Dseeds=1", seed).isEqualTo(Runs.withRareCommits(scenario));
    }

    private static void compare(Scenario scenario) {
        String origin = "-Dseed=" + scenario.seed + " -Dseeds=1, " + scenario.schedule;
        try {
            origin += " " + new RandomTopology(scenario).operators;
            Map<String, List<String>> expected = Runs.onKafka(scenario);
            Map<String, List<String>> actual = Runs.onMillrace(scenario);

            assertThat(actual.keySet()).as(origin).isEqualTo(expected.keySet());
            for (String topic : expected.keySet()) {
                assertThat(actual.get(topic))
                        .as("%s, topic %s", origin, topic)
                        .containsExactlyElementsOf(expected.get(topic));
            }
        } catch (RuntimeException e) {
            throw new AssertionError(origin + ": " + e, e);
        }
    }
}
