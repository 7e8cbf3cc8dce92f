package dev.millrace.broker;

import dev.millrace.testing.Sample;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs models of the Java client's transactional producer against a simulated broker, in thousands of random schedules,
 * while connections break, loops stall, disks fill up, coordinators move and the broker is killed. Checks that every
 * request is answered, that correct clients get no fatal errors, that committed transactions are complete, that aborted
 * ones are invisible, and that nothing hangs.
 *
 * <p>{@code -Dmillrace.simulation.seeds} sets the number of schedules, {@code -Dmillrace.simulation.turns} their length
 * and {@code -Dmillrace.simulation.seed} the first seed. A failing seed is printed with the last events.
 */
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class JavaProducerSimulationTest {

    private static final int SEEDS = Integer.getInteger("millrace.simulation.seeds", Sample.isWhole() ? 25 : 12);
    private static final long FIRST_SEED = Long.getLong("millrace.simulation.seed", 0);
    private static final int TURNS = Integer.getInteger("millrace.simulation.turns", 1_500);

    /**
     * Logs a warning for every full disk; kept in a field, because the LogManager forgets an unreferenced logger's
     * level.
     */
    private static final Logger PARTITIONS = Logger.getLogger("dev.millrace.broker.partition");

    @BeforeAll
    static void hideDiskFullWarnings() {
        PARTITIONS.setLevel(Level.SEVERE);
    }

    @AfterAll
    static void restoreLogLevel() {
        PARTITIONS.setLevel(null);
    }

    @Test
    void keeps_transactions_intact_in_version_2() {
        run(List.of(2), false);
    }

    @Test
    void keeps_transactions_intact_in_version_1() {
        run(List.of(1), false);
    }

    @Test
    void keeps_transactions_intact_while_the_version_changes() {
        run(List.of(1, 2, 0, 2, 1), false);
    }

    @Test
    void keeps_transactions_intact_in_version_2_when_they_time_out() {
        run(List.of(2), true);
    }

    @Test
    void keeps_transactions_intact_in_version_1_when_they_time_out() {
        run(List.of(1), true);
    }

    private static void run(List<Integer> levels, boolean timesOut) {
        long committed = 0;
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            int producers = 1 + (int) Math.floorMod(seed, 4L);
            SimulatedProducers run = new SimulatedProducers(
                    seed, new SimulatedProducers.Plan(levels, producers, TURNS, seed % 3 == 0, timesOut));
            try {
                run.run();
            } catch (RuntimeException | AssertionError failure) {
                throw new AssertionError("seed " + seed + ": " + failure.getMessage() + "\n" + run.trace(), failure);
            }
            committed += run.committed();
        }
        if (committed < 2L * SEEDS) {
            throw new AssertionError("too few transactions for a claim: " + committed);
        }
    }
}
