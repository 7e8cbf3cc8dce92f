package dev.millrace.pipeline.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.pipeline.simulation.result.Outcome;
import dev.millrace.pipeline.simulation.result.Run;
import dev.millrace.testing.Sample;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the simulation: it must find each broken rule. {@code -Dbroken} selects them by a regular expression. */
@Tag("long")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class BrokenRulesTest {
    private static final int SEEDS_MAX = Integer.getInteger("seeds", 2_000);

    private static final Pattern SELECTED =
            Pattern.compile(System.getProperty("broken", Sample.isWhole() ? ".*" : BrokenRule.ENDS_ROUND_EARLY.name()));

    static Stream<BrokenRule> selectedRules() {
        return Stream.of(BrokenRule.values())
                .filter(rule -> SELECTED.matcher(rule.name()).matches());
    }

    @ParameterizedTest
    @EnumSource
    void a_broken_rule_fits_the_code(BrokenRule rule) throws IOException {
        assertThat(rule.change.changedSource()).contains(rule.change.replacement());
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("selectedRules")
    void a_broken_rule_is_found(BrokenRule rule, @TempDir Path folder) throws IOException {
        var broken = new PipelineSimulation(rule.change.compileIn(folder));

        find(rule, seed -> broken.run(new Run(seed)));
    }

    /** A defect changes the steps of a run, so another invariant may fail by chance. That does not count. */
    private static void find(BrokenRule defect, LongFunction<Outcome> runs) {
        long[] seeds = LongStream.iterate(0, seed -> seed + 1)
                .filter(seed -> defect.scenario == null || defect.scenario == Scenario.of(seed))
                .limit(SEEDS_MAX)
                .toArray();
        for (long seed : seeds) {
            Outcome outcome = runs.apply(seed);
            if (outcome.breaks(defect.invariant)) {
                assertThat(PipelineSimulation.INTACT.run(new Run(seed)).failure())
                        .as("seed %d without the defect", seed)
                        .isEmpty();
                System.out.println(defect + " is found by seed " + seed + ": "
                        + outcome.failure().orElseThrow().getMessage());
                return;
            }
        }
        throw new AssertionError(defect + " passes " + SEEDS_MAX + " seeds");
    }
}
