package dev.millrace.streams.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.GlobalKTable;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.streams.testing.TestInputTopic;
import dev.millrace.streams.testing.TestRecord;
import dev.millrace.streams.testing.TopologyDriver;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;

class GlobalTableOperatorTest {

    private static final Serde<String> TEXT = Serdes.String();

    private final StreamsBuilder builder = new StreamsBuilder();

    /** Joins orders, whose value is a product's id, with the products. */
    private Topology orders(Serde<String> products) {
        GlobalKTable<String, String> table =
                builder.globalTable("products", Consumed.with(TEXT, products), Materialized.as("catalog"));
        builder.stream("orders", Consumed.with(TEXT, TEXT))
                .join(table, (order, id) -> id, (id, product) -> product)
                .onUnmatched(unmatched -> unmatched.to("unmatched"))
                .to("out", Produced.with(TEXT, TEXT));
        return builder.build();
    }

    private static TestInputTopic<String, String> in(TopologyDriver driver, String topic) {
        return driver.createInputTopic(topic, TEXT.serializer(), TEXT.serializer());
    }

    private static Map<String, String> out(TopologyDriver driver, String topic) {
        return driver.createOutputTopic(topic, TEXT.deserializer(), TEXT.deserializer())
                .readKeyValuesToMap();
    }

    @Test
    void each_task_sees_the_latest_rows_of_all_partitions() {
        try (var driver = new TopologyDriver(orders(TEXT), Map.of(), 4)) {
            List.of("a", "b", "c", "d").forEach(id -> in(driver, "products").pipeInput(id, "old " + id));
            in(driver, "products").pipeInput("b", "new b");
            in(driver, "products").pipeInput("c", null);
            driver.rebalance();
            List.of("a", "b", "c", "d").forEach(id -> in(driver, "orders").pipeInput("order " + id, id));

            assertThat(out(driver, "out"))
                    .isEqualTo(Map.of("order a", "old a", "order b", "new b", "order d", "old d"));
            assertThat(out(driver, "unmatched")).isEqualTo(Map.of("order c", "c"));
            assertThat(driver.<String, String>getKeyValueStore("catalog").all())
                    .containsExactly(
                            KeyValue.pair("a", "old a"), KeyValue.pair("b", "new b"), KeyValue.pair("d", "old d"));
        }
    }

    @Test
    void unmatched_records_whose_key_has_changed_are_repartitioned_for_an_aggregate() {
        builder.stream("orders", Consumed.with(TEXT, TEXT))
                .selectKey((order, id) -> id)
                .join(
                        builder.globalTable("products", Consumed.with(TEXT, TEXT)),
                        (key, id) -> id,
                        (id, product) -> product)
                .onUnmatched(unmatched -> unmatched
                        .groupByKey()
                        .count()
                        .toStream()
                        .mapValues(count -> "" + count)
                        .to("missing", Produced.with(TEXT, TEXT)));
        try (var driver = new TopologyDriver(builder.build(), Map.of(), 4)) {
            List.of("a", "b", "c", "d", "e", "f")
                    .forEach(order -> in(driver, "orders").pipeInput(order, "tea"));

            assertThat(out(driver, "missing")).isEqualTo(Map.of("tea", "6"));
        }
    }

    @Test
    void the_deserializer_receives_the_headers_of_a_row() {
        Deserializer<String> withUnit = new StringDeserializer() {
            @Override
            public String deserialize(String topic, Headers headers, byte[] data) {
                return deserialize(topic, data)
                        + new String(headers.lastHeader("unit").value(), UTF_8);
            }
        };
        try (var driver = new TopologyDriver(orders(Serdes.serdeFrom(TEXT.serializer(), withUnit)))) {
            Headers headers = new RecordHeaders().add("none", null).add("unit", "kg".getBytes(UTF_8));
            in(driver, "products").pipeInput(new TestRecord<>("a", "5", headers, 0));
            in(driver, "orders").pipeInput("order", "a");

            assertThat(out(driver, "out")).isEqualTo(Map.of("order", "5kg"));
        }
    }

    @Test
    void an_unreadable_record_is_counted_and_leaves_the_row_if_the_policy_continues() {
        Serde<String> numbers =
                Serdes.serdeFrom(TEXT.serializer(), (topic, data) -> "" + Integer.parseInt(new String(data, UTF_8)));
        var config = Map.of(
                "deserialization.exception.handler",
                "log-and-continue",
                "errors.dead.letter.queue.topic.name",
                "letters");
        try (var driver = new TopologyDriver(orders(numbers), config, 1)) {
            in(driver, "products").pipeInput("a", "5");
            in(driver, "products").pipeInput("a", "five");

            assertThat(driver.<String, String>getKeyValueStore("catalog").get("a"))
                    .isEqualTo("5");
            assertThat(driver.counters().failed.sum()).isEqualTo(1);
            assertThat(out(driver, "letters")).isEmpty();
        }
    }

    record Product(long id, String name) {}

    @Test
    void a_table_of_classes_takes_its_keys_from_the_topic_or_from_the_values() {
        GlobalKTable<Long, Product> keyed = builder.globalTable("keyed", Long.class, Product.class);
        GlobalKTable<Long, Product> unkeyed = builder.globalTable("unkeyed", Product.class, Product::id);
        builder.stream("orders", Consumed.with(TEXT, TEXT))
                .join(keyed, (order, id) -> Long.valueOf(id), (id, product) -> product)
                .join(unkeyed, (order, product) -> product.id(), (one, other) -> one.name() + other.name())
                .to("out", Produced.with(TEXT, TEXT));
        try (var driver = new TopologyDriver(builder.build(), Map.of(), 3)) {
            driver.createInputTopic("keyed", Long.class, Product.class).pipeInput(1L, new Product(2, "tea"));
            driver.createInputTopic("unkeyed", Product.class).pipeInput(null, new Product(2, "pot"));
            in(driver, "orders").pipeInput("order", "1");

            assertThat(out(driver, "out")).isEqualTo(Map.of("order", "teapot"));
        }
    }

    @Test
    void the_topology_names_the_topic_and_the_store() {
        Topology topology = orders(TEXT);

        assertThat(topology.sourceTopics()).containsExactly("orders", "products");
        assertThat(topology.describe()).endsWith("""
                  Sub-topology: 1 for global store (will not generate tasks)
                    Source: KSTREAM-SOURCE-0000000000 (topics: [products])
                      --> KTABLE-SOURCE-0000000001
                    Processor: KTABLE-SOURCE-0000000001 (stores: [catalog])
                      --> none
                      <-- KSTREAM-SOURCE-0000000000
                """);
    }

    @Test
    void the_topic_can_have_no_second_reader() {
        builder.stream("products");

        assertThatThrownBy(() -> orders(TEXT))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("'products' is read twice");
    }
}
