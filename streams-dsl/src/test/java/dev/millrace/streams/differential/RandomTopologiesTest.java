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
        assertThat(compare(root, 1, 2)).as("records compared").isPositive();
    }

    @ParameterizedTest
    @MethodSource("operations")
    @Tag("long")
    void a_tree_of_operators_gives_the_output_of_Kafka_Streams(Operation root) {
        assertThat(compare(root, 2, 6) + compare(root, 3, 3) + compare(root, 4, 1))
                .as("records compared")
                .isPositive();
    }

    private static int compare(Operation root, int depth, int seeds) {
        var random = new Random(Objects.hash(FIRST_SEED, root.name(), depth));
        int records = 0;
        for (int run = 0; run < seeds * FACTOR; run++) {
            records += Comparison.run(root, depth, random.nextLong());
        }
        return records;
    }
}
