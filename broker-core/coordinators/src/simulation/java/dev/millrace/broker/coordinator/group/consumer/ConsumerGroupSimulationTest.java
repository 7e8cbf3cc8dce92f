package dev.millrace.broker.coordinator.group.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.testing.Sample;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@link ConsumerGroupSimulation} with several seeds. {@code -Dgroups.seed=N} runs one more. */
final class ConsumerGroupSimulationTest {

    private static final int STEPS = 300;

    static LongStream seeds() {
        return LongStream.concat(
                LongStream.rangeClosed(1, Sample.isWhole() ? 20 : 6), LongStream.of(Long.getLong("groups.seed", 61)));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag("long")
    void keeps_the_invariants_and_becomes_stable(long seed) {
        run(seed, false);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag("long")
    void keeps_the_invariants_while_members_change_their_protocol(long seed) {
        run(seed, true);
    }

    /** The member has nothing left to revoke, so only the end of its session removes it. */
    @Test
    void does_not_wait_for_a_static_member_that_left_temporarily_to_revoke_partitions() {
        run(1009, false);
        run(1037, false);
        run(1047, true);
    }

    /** The client of that id is not a member yet. */
    @Test
    void admits_a_consumer_to_a_classic_group_that_only_has_a_reserved_member_id() {
        run(22, true);
        run(24, true);
    }

    private static void run(long seed, boolean mixed) {
        ConsumerGroupSimulation simulation = new ConsumerGroupSimulation(seed, mixed);
        try {
            simulation.run(STEPS);
            simulation.settle();
        } catch (Throwable failure) {
            throw new AssertionError("seed " + seed + " fails after\n" + simulation.trace(), failure);
        }
    }

    @Test
    void repeats_a_run_for_the_same_seed() {
        ConsumerGroupSimulation first = new ConsumerGroupSimulation(7, true);
        ConsumerGroupSimulation second = new ConsumerGroupSimulation(7, true);
        first.run(STEPS);
        second.run(STEPS);

        assertThat(second.trace()).isEqualTo(first.trace());
    }
}
