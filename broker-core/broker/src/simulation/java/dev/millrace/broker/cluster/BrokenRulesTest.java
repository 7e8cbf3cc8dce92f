package dev.millrace.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the simulation: it must find each broken rule. {@code -Dbroken} selects the rules by a regular expression. */
@Tag("long")
class BrokenRulesTest {
    private static final int SEEDS_MAX = Integer.getInteger("seeds", 2_000);

    static Stream<BrokenRule> selectedRules() {
        String pattern = System.getProperty("broken", BrokenRule.ACKNOWLEDGES_BEFORE_HIGH_WATERMARK.name());
        return Stream.of(BrokenRule.values()).filter(rule -> rule.name().matches(pattern));
    }

    @ParameterizedTest
    @EnumSource
    void a_broken_rule_fits_the_code(BrokenRule rule) throws IOException {
        assertThat(rule.change.changedSource()).contains(rule.change.replacement());
    }

    @ParameterizedTest
    @MethodSource("selectedRules")
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void a_broken_rule_is_found(BrokenRule rule, @TempDir Path folder) throws IOException {
        ClusterSimulation broken = new ClusterSimulation(rule.change.compileIn(folder));
        for (long seed = 0; seed < SEEDS_MAX; seed++) {
            Optional<AssertionError> failure = broken.failureOf(rule.scenario, seed);
            if (failure.isPresent()) {
                assertThat(ClusterSimulation.INTACT.failureOf(rule.scenario, seed))
                        .as("the same seed with the rule intact")
                        .isEmpty();
                System.out.println(rule + " is found: " + failure.get().getMessage());
                return;
            }
        }
        throw new AssertionError(rule + " passes " + SEEDS_MAX + " seeds");
    }
}
