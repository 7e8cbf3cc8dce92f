package dev.millrace.streams.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random topologies over random input give the records that Kafka Streams gives: keys, values, event times, order. {@code -Dseeds=N} runs N times
 * as many, {@code -Dseed=N} others, and {@code -Doperation=TEXT} only those whose root has the text in its name.
 */
class RandomTopologiesTest {

    private static final int FACTOR = Integer.getInteger("seeds", 1);
    private static final long FIRST_SEED = Long.getLong("seed", 1);

    static Stream<Operation> operations() {
        return Operation.ALL.stream().filter(each -> each.name().contains(System.getProperty("operation", "")));
    }

    @ParameterizedTest
    @MethodSource("operations")
    void an_operator_on_its_own_gives_the_output_of_Kafka_Streams(Operation root) {
        assertThat(compare(root, 1, false, 2)).as("records compared").isPositive();
    }

    @ParameterizedTest
    @MethodSource("operations")
    @Tag("long")
    void a_tree_of_operators_gives_the_output_of_Kafka_Streams(Operation root) {
        assertThat(compare(root, 2, false, 6) + compare(root, 3, false, 3) + compare(root, 4, false, 1))
                .as("records compared")
                .isPositive();
    }

    /** With caches, the order in which several stores are flushed is not defined, so these run alone. */
    static Stream<Operation> operationsOfTables() {
        return operations().filter(each -> each.name().matches("(named toTable|table|foreign-key).*"));
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("operationsOfTables")
    @Tag("long")
    void an_operator_of_tables_gives_the_output_of_Kafka_Streams_with_caches_too(Operation root) {
        assertThat(compare(root, 1, true, 2)).as("records compared").isPositive();
    }

    private static int compare(Operation root, int depth, boolean cached, int seeds) {
        var random = new Random(Objects.hash(FIRST_SEED, root.name(), depth));
        int records = 0;
        for (int run = 0; run < seeds * FACTOR; run++) {
            records += Comparison.run(root, depth, cached, random.nextLong());
        }
        return records;
    }
}
