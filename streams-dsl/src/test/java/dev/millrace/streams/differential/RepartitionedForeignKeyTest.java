package dev.millrace.streams.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValue;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the final tables of foreign-key joins whose left table is behind a repartition topic. {@code -Dseeds=N} runs N times as many.
 *
 * <p>The records on the way differ when one input changes a row twice. Kafka's driver runs all sub-topologies as one task, by event time, so the
 * response to the first change can arrive before the second change, and has a result. In a batch, a task takes both changes first, and the response is stale.
 * Both engines drop a stale response, and on a broker either order can occur.
 *
 * <p>If the stale response is the deletion of an inner join's result and the row's last value has no partner either, Kafka Streams sends no deletion
 * at all. So its table may have outdated rows, and ours is also compared with the join of Kafka's two input tables.
 */
@Tag("long")
class RepartitionedForeignKeyTest {

    private static final int SEEDS = 5 * Integer.getInteger("seeds", 1);
    private static final String LEFT = "left ";
    private static final String RIGHT = "right ";
    private static final String JOINED = "joined ";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_final_table_is_that_of_Kafka_Streams_but_for_its_missed_deletions(boolean keepsLeft) {
        var root = Operation.stream("foreign-key join", in -> join(in, keepsLeft));
        var random = new Random(Long.getLong("seed", 1));
        int records = 0;
        for (int count = 0; count < SEEDS; count++) {
            records += Comparison.run(root, 2, Mode.BATCHES, random.nextLong(), (ours, theirs, run) -> {
                Map<String, Integer> joined = rows(ours, JOINED);
                assertThat(joined).as(run).isEqualTo(join(rows(theirs, LEFT), rows(theirs, RIGHT), keepsLeft));
                Map<String, Integer> expected = rows(theirs, JOINED);
                if (!keepsLeft) {
                    expected.keySet().retainAll(joined.keySet());
                }
                assertThat(joined).as(run).isEqualTo(expected);
            });
        }
        assertThat(records).as("records compared").isPositive();
    }

    private static KStream<String, Integer> join(RandomTopology in, boolean keepsLeft) {
        KTable<String, Integer> left = in.random.nextBoolean()
                ? in.stream()
                        .flatMapValues(value -> Arrays.asList(value, Functions.changed(value)))
                        .repartition()
                        .toTable()
                : in.table()
                        .groupBy((key, value) -> KeyValue.pair(Functions.keyOf(value), value))
                        .reduce(Functions::combine, (sum, value) -> Functions.combine(value, sum));
        KTable<String, Integer> right = in.table();
        KTable<String, Integer> joined = keepsLeft
                ? left.leftJoin(right, Functions::keyOf, Functions::combine)
                : left.join(right, Functions::keyOf, Functions::combine);
        return changes(left, LEFT).merge(changes(right, RIGHT)).merge(changes(joined, JOINED));
    }

    private static KStream<String, Integer> changes(KTable<String, Integer> table, String prefix) {
        return table.toStream().selectKey((key, value) -> prefix + key);
    }

    private static Map<String, Integer> join(Map<String, Integer> left, Map<String, Integer> right, boolean keepsLeft) {
        var joined = new HashMap<String, Integer>();
        left.forEach((key, value) -> {
            Integer partner = right.get(Functions.keyOf(value));
            if (partner != null || keepsLeft) {
                joined.put(key, Functions.combine(value, partner));
            }
        });
        return joined;
    }

    private static Map<String, Integer> rows(List<Comparison.Item> output, String prefix) {
        var rows = new HashMap<String, Integer>();
        for (Comparison.Item change : output) {
            if (change.topic().equals(RandomTopology.OUTPUT) && change.key().startsWith(prefix)) {
                rows.compute(change.key().substring(prefix.length()), (key, before) -> change.value());
            }
        }
        return rows;
    }
}
