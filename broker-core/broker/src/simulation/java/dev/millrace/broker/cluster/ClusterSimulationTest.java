package dev.millrace.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the simulated cluster. See docs/design/simulation.md for the properties. */
@Tag("long")
class ClusterSimulationTest {
    private static final int SEEDS = 4;

    static LongStream seeds() {
        Long first = Long.getLong("seed");
        return LongStream.iterate(first == null ? 0 : first, seed -> seed + 1)
                .limit(Integer.getInteger("seeds", first == null ? SEEDS : 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void the_invariants_hold_under_random_faults(long seed) {
        ClusterSimulation.INTACT.run(Scenario.valueOf(System.getProperty("scenario", "RANDOM_FAULTS")), seed);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "RANDOM_FAULTS")
    void the_invariants_hold_in_a_named_scenario(Scenario scenario) {
        ClusterSimulation.INTACT.run(scenario, Long.getLong("seed", 0));
    }

    @Test
    void a_seed_gives_the_same_trace_twice() {
        seeds().limit(1)
                .forEach(seed -> assertThat(ClusterSimulation.INTACT.run(Scenario.RANDOM_FAULTS, seed))
                        .isEqualTo(ClusterSimulation.INTACT.run(Scenario.RANDOM_FAULTS, seed)));
    }
}
