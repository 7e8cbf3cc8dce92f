package dev.millrace.streams.evolution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.testing.TopologyDriver;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

class TableAggregateTest {

    private static final Serde<String> TEXT = Serdes.String();

    private static Topology topology(Consumer<KTable<String, Long>> operators) {
        var builder = new StreamsBuilder();
        operators.accept(builder.table("rows", Consumed.with(TEXT, Serdes.Long()), Materialized.as("rows")));
        return builder.build();
    }

    private static void sum(KTable<String, Long> rows) {
        rows.groupBy((key, value) -> KeyValue.pair("all", value))
                .reduce(Long::sum, (sum, value) -> sum - value, Materialized.as("sums"));
    }

    private static KTable<String, Long> copy(KTable<String, Long> rows) {
        return rows.mapValues(row -> row, Materialized.as("copy"));
    }

    private static void put(TopologyDriver driver, String key, Long value) {
        driver.createInputTopic("rows", TEXT.serializer(), Serdes.Long().serializer())
                .pipeInput(key, value);
    }

    private static Object sumOf(TopologyDriver driver) {
        return driver.getKeyValueStore("sums").get("all");
    }

    @Test
    void a_new_aggregate_of_a_table_with_rows_is_refused() {
        try (var driver = new TopologyDriver(topology(rows -> {}))) {
            put(driver, "a", 1L);
            assertThatThrownBy(() -> driver.restartWith(topology(rows -> sum(rows.filter((key, value) -> true)))))
                    .isInstanceOf(TopologyException.class)
                    .hasMessageStartingWith("Aggregate 'sums' is new, and would miss the rows that table 'rows' has");
        }
    }

    @Test
    void a_new_aggregate_of_an_empty_table_starts_and_continues() {
        try (var driver = new TopologyDriver(topology(rows -> {}))) {
            driver.restartWith(topology(TableAggregateTest::sum));
            put(driver, "a", 1L);
            driver.restartWith(topology(TableAggregateTest::sum));
            put(driver, "b", 2L);
            assertThat(sumOf(driver)).isEqualTo(3L);
        }
    }

    @Test
    void a_new_store_before_an_existing_aggregate_is_refused() {
        try (var driver = new TopologyDriver(topology(TableAggregateTest::sum))) {
            put(driver, "a", 1L);
            assertThatThrownBy(() -> driver.restartWith(topology(rows -> sum(copy(rows)))))
                    .hasMessageStartingWith("Table 'copy' is new, so aggregate 'sums'");
        }
    }

    @Test
    void an_aggregate_of_a_new_copy_counts_each_row_once_through_crashes() {
        int count = 12_000;
        try (var driver = new TopologyDriver(topology(rows -> {}))) {
            driver.commitWhenTold();
            IntStream.range(0, count).forEach(row -> put(driver, "row " + row, 1L));
            driver.checkpoint();

            driver.restartWith(topology(rows -> sum(copy(rows))));
            put(driver, "row 0", 5L);
            put(driver, "row 9", null);
            driver.crash();
            driver.commit();
            assertThat(sumOf(driver)).isEqualTo(count + 4L - 1);

            driver.rebalance();
            put(driver, "row 1", 2L);
            driver.commit();
            assertThat(sumOf(driver)).isEqualTo(count + 4L);
        }
    }
}
