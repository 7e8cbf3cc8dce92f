package dev.millrace.streams.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.testing.Sample;
import java.util.Objects;
import java.util.Random;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random topologies over random input give the records that Kafka Streams gives: keys, values, event times, order. {@code -Dseeds=N} runs N times
 * as many, {@code -Dseed=N} others, and {@code -Doperation=TEXT} only those whose root has the text in its name.
 */
@Tag("long")
class RandomTopologiesTest {

    private static final int FACTOR = Integer.getInteger("seeds", 1);
    private static final long FIRST_SEED = Long.getLong("seed", 1);

    /** Kafka Streams logs each record that it skips. */
    private static final Logger KAFKA_LOG = Logger.getLogger("org.apache.kafka.streams");

    @BeforeAll
    static void logOnlyKafkasErrors() {
        KAFKA_LOG.setLevel(Level.SEVERE);
    }

    @AfterAll
    static void restoreKafkasLog() {
        KAFKA_LOG.setLevel(null);
    }

    static Stream<Operation> operations() {
        return Operation.ALL.stream().filter(each -> each.name().contains(System.getProperty("operation", "")));
    }

    @ParameterizedTest
    @MethodSource("operations")
    void an_operator_on_its_own_gives_the_output_of_Kafka_Streams(Operation root) {
        assertThat(compare(root, 1, Mode.BATCHES, 2)).as("records compared").isPositive();
    }

    @ParameterizedTest
    @MethodSource("operations")
    void a_tree_of_operators_gives_the_output_of_Kafka_Streams(Operation root) {
        assertThat(compare(root, 2, Mode.BATCHES, Sample.isWhole() ? 6 : 2)
                        + compare(root, 3, Mode.BATCHES, Sample.isWhole() ? 3 : 1)
                        + compare(root, 4, Mode.BATCHES, 1))
                .as("records compared")
                .isPositive();
    }

    @ParameterizedTest
    @MethodSource("operations")
    void the_output_is_that_of_Kafka_Streams_with_the_default_caches_and_commits(Operation root) {
        assertThat(compare(root, 1, Mode.DEFAULTS, 1) + compare(root, 2, Mode.DEFAULTS, 1))
                .as("records compared")
                .isPositive();
    }

    static Stream<Operation> foreignKeyJoins() {
        return operations().filter(each -> each.name().startsWith("foreign-key"));
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("foreignKeyJoins")
    void a_foreign_key_join_of_any_tables_gives_the_output_of_Kafka_Streams(Operation root) {
        assertThat(compare(root, 2, Mode.UNCACHED, 3)).as("records compared").isPositive();
    }

    /** A cache combines the records of a batch from a repartition topic, so these run alone. */
    static Stream<Operation> operationsOfTables() {
        return operations().filter(each -> each.name().matches("(named toTable|table|foreign-key).*"));
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("operationsOfTables")
    void an_operator_of_tables_gives_the_output_of_Kafka_Streams_with_caches_too(Operation root) {
        assertThat(compare(root, 1, Mode.CACHED_BATCHES, 2))
                .as("records compared")
                .isPositive();
    }

    private static int compare(Operation root, int depth, Mode mode, int seeds) {
        var random = new Random(Objects.hash(FIRST_SEED, root.name(), depth));
        int records = 0;
        for (int run = 0; run < seeds * FACTOR; run++) {
            records += Comparison.run(root, depth, mode, random.nextLong());
        }
        return records;
    }
}
