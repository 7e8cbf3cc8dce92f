package dev.millrace.streams.record.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.JoinWindows;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.testing.TestRecord;
import dev.millrace.streams.testing.TopologyDriver;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TypedTopicsTest {

    record Order(long id, long customerId, BigDecimal amount, Instant placedAt) {}

    record Customer(long id, String country) {}

    record Sale(String country, BigDecimal amount) {}

    record Hour(String key, Instant windowStart, Instant windowEnd) {}

    private static final Instant NOON = Instant.parse("2024-03-01T12:00:00Z");
    private static final int CUSTOMERS = 12;

    private final StreamsBuilder builder = new StreamsBuilder();

    @ParameterizedTest
    @ValueSource(strings = {"connect-json", "json", "avro"})
    void joins_orders_with_customers_and_sums_them_by_country(String format) {
        builder.stream("orders", Order.class)
                .selectKey((key, order) -> order.customerId())
                .join(
                        builder.table("customers", Customer.class, Customer::id),
                        (order, customer) -> new Sale(customer.country(), order.amount()))
                .groupBy((key, sale) -> sale.country())
                .reduce((sum, sale) -> new Sale(sum.country(), sum.amount().add(sale.amount())))
                .toStream()
                .to("sales");
        try (var driver = driver(Map.of("format", format))) {
            var customers = driver.createInputTopic("customers", Customer.class);
            var orders = driver.createInputTopic("orders", Order.class);
            for (long id = 0; id < CUSTOMERS; id++) {
                customers.pipeInput("any", new Customer(id, id % 2 == 0 ? "DE" : "FR"));
                orders.pipeInput("any", new Order(id, id, new BigDecimal(id == 1 ? "0.125" : "1.50"), NOON));
                driver.crash();
            }
            assertThat(driver.createOutputTopic("sales", String.class, Sale.class)
                            .readKeyValuesToMap())
                    .isEqualTo(Map.of(
                            "DE",
                            new Sale("DE", new BigDecimal("9.00")),
                            "FR",
                            new Sale("FR", new BigDecimal("7.625"))));
        }
    }

    @Test
    void deletes_a_row_for_a_tombstone_and_names_the_store_after_the_topic() {
        builder.table("customers", Long.class, Customer.class);
        try (var driver = driver(Map.of())) {
            var customers = driver.createInputTopic("customers", new StringSerializer(), new StringSerializer());
            customers.pipeInput("{\"id\":1}", "{\"id\":1,\"country\":\"DE\"}");
            customers.pipeInput("2", "{\"id\":2,\"country\":\"FR\"}");
            customers.pipeInput("{\"id\":1}", null);
            var store = driver.<Long, Customer>getKeyValueStore("customers-table");
            assertThat(store.get(1L)).isNull();
            assertThat(store.get(2L)).isEqualTo(new Customer(2, "FR"));
        }
    }

    private static void delete(TopologyDriver driver, String topic, long id) {
        var tombstone = new TestRecord<String, String>(Long.toString(id), null, 0);
        tombstone.headers().add("__key.column", new byte[] {'I', 'D'});
        driver.createInputTopic(topic, new StringSerializer(), new StringSerializer())
                .pipeInput(tombstone);
    }

    @ParameterizedTest
    @ValueSource(strings = {"table", "global"})
    void deletes_a_row_whose_key_from_the_value_is_the_key_column_of_its_source(String kind) {
        if (kind.equals("table")) {
            builder.table("orders", Order.class, Order::id);
        } else {
            builder.globalTable("orders", Order.class, Order::id);
            builder.stream("in", Order.class).to("out");
        }
        try (var driver = driver(Map.of())) {
            for (long id = 0; id < 3; id++) {
                driver.createInputTopic("orders", Order.class)
                        .pipeInput("" + id, new Order(id, 1, BigDecimal.ONE, NOON));
            }
            driver.crash();
            delete(driver, "orders", 0);
            delete(driver, "orders", 2);

            assertThat(driver.<Long, Order>getKeyValueStore("orders-" + kind).all())
                    .containsExactly(KeyValue.pair(1L, new Order(1, 1, BigDecimal.ONE, NOON)));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1})
    void fails_at_a_tombstone_if_the_key_from_the_value_is_another_column(long id) {
        builder.table("orders", Order.class, Order::customerId);
        try (var driver = driver(Map.of())) {
            assertThatThrownBy(() -> delete(driver, "orders", id))
                    .hasMessageContaining("table(topic, keyClass, valueClass)");
        }
    }

    @Test
    void fails_for_a_table_whose_topic_has_no_keys() {
        builder.table("customers", Long.class, Customer.class);
        try (var driver = driver(Map.of())) {
            assertThatThrownBy(() ->
                            driver.createInputTopic("customers", Customer.class).pipeInput(null, new Customer(1, "DE")))
                    .hasMessageContaining("table(topic, Customer.class, Customer::id)");
        }
    }

    @Test
    void names_the_component_the_topic_and_its_fields_when_a_field_is_missing() {
        builder.stream("customers", Customer.class).to("out");
        try (var driver = driver(Map.of())) {
            var customers = driver.createInputTopic("customers", new StringSerializer(), new StringSerializer());
            assertThatThrownBy(() -> customers.pipeInput("1", "{\"id\":1,\"county\":\"DE\"}"))
                    .hasMessageContainingAll(
                            "topic 'customers'",
                            "offset=0: Customer.country",
                            "it has id, county; the nearest is 'county'");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"connect-json", "json", "avro"})
    void writes_a_windowed_count_by_the_time_in_a_field(String format) {
        builder.stream("orders", Order.class, Order::placedAt)
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofHours(1)))
                .count()
                .toStream()
                .to("counts");
        try (var driver = driver(Map.of("format", format))) {
            driver.createInputTopic("orders", Order.class)
                    .pipeInput("web", new Order(1, 1, BigDecimal.ONE, NOON.plusSeconds(5)));
            assertThat(driver.createOutputTopic("counts", Hour.class, Long.class)
                            .readKeyValuesToMap())
                    .isEqualTo(Map.of(new Hour("web", NOON, NOON.plusSeconds(3600)), 1L));
            assertThat(bytesOfFirstValue(driver, "counts")).isNotEqualTo(new LongSerializer().serialize("", 1L));
        }
    }

    @Test
    void writes_the_count_of_a_job_with_serdes_as_eight_bytes() {
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey()
                .count()
                .toStream()
                .to("counts");
        try (var driver = driver(Map.of())) {
            driver.createInputTopic("in", new StringSerializer(), new StringSerializer())
                    .pipeInput("a", "b");
            assertThat(bytesOfFirstValue(driver, "counts")).isEqualTo(new LongSerializer().serialize("", 1L));
        }
    }

    @Test
    void ignores_the_default_serdes_for_typed_topics() {
        builder.table("customers", Long.class, Customer.class).toStream().to("out");
        try (var driver = driver(Map.of(
                "format",
                "json",
                "default.key.serde",
                Serdes.StringSerde.class,
                "default.value.serde",
                Serdes.StringSerde.class))) {
            driver.createInputTopic("customers", Long.class, Customer.class).pipeInput(1L, new Customer(1, "DE"));
            assertThat(driver.createOutputTopic("out", new StringDeserializer(), new StringDeserializer())
                            .readKeyValuesToMap())
                    .isEqualTo(Map.of("1", "{\"id\":1,\"country\":\"DE\"}"));
        }
    }

    @Test
    void joins_a_stream_that_has_a_key_serde_with_a_typed_table() {
        builder.stream("visits", Consumed.with(Serdes.Long(), Serdes.String()))
                .join(builder.table("customers", Long.class, Customer.class), (page, customer) -> customer)
                .to("out");
        try (var driver = driver(Map.of())) {
            for (long id = 0; id < CUSTOMERS; id++) {
                driver.createInputTopic("customers", Long.class, Customer.class).pipeInput(id, new Customer(id, "DE"));
                driver.createInputTopic("visits", new LongSerializer(), new StringSerializer())
                        .pipeInput(id, "home");
            }
            assertThat(driver.createOutputTopic("out", Long.class, Customer.class)
                            .readKeyValuesToMap())
                    .hasSize(CUSTOMERS);
        }
    }

    @Test
    void joins_a_typed_stream_with_a_table_that_has_a_key_serde() {
        builder.stream("customers", Long.class, Customer.class)
                .join(builder.table("names", Consumed.with(Serdes.Long(), Serdes.String())), (customer, name) -> name)
                .to("out");
        try (var driver = driver(Map.of())) {
            for (long id = 0; id < CUSTOMERS; id++) {
                driver.createInputTopic("names", new LongSerializer(), new StringSerializer())
                        .pipeInput(id, "Ann");
                driver.createInputTopic("customers", Long.class, Customer.class).pipeInput(id, new Customer(id, "DE"));
            }
            assertThat(driver.createOutputTopic("out", Long.class, String.class).readKeyValuesToMap())
                    .hasSize(CUSTOMERS);
        }
    }

    @Test
    void joins_typed_topics_with_topics_that_have_a_key_serde_by_window_and_by_foreign_key() {
        var longs = Consumed.with(Serdes.Long(), Serdes.Long());
        builder.stream("customers", Long.class, Customer.class)
                .join(
                        builder.stream("visits", longs),
                        (customer, visit) -> customer,
                        JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofHours(1)))
                .to("by-window");
        var accounts = builder.table("accounts", Long.class, Customer.class);
        var owners = builder.table("owners", longs);
        owners.join(accounts, (Long account) -> account, (owner, account) -> account)
                .toStream()
                .to("to-typed");
        accounts.join(owners, Customer::id, (account, owner) -> account)
                .toStream()
                .to("from-typed");
        try (var driver = driver(Map.of())) {
            for (long id = 0; id < CUSTOMERS; id++) {
                for (String topic : List.of("customers", "accounts")) {
                    driver.createInputTopic(topic, Long.class, Customer.class).pipeInput(id, new Customer(id, "DE"));
                }
                for (String topic : List.of("visits", "owners")) {
                    driver.createInputTopic(topic, new LongSerializer(), new LongSerializer())
                            .pipeInput(id, CUSTOMERS - 1 - id);
                }
            }
            for (String topic : List.of("by-window", "to-typed", "from-typed")) {
                assertThat(driver.createOutputTopic(topic, Long.class, Customer.class)
                                .readKeyValuesToMap()
                                .values())
                        .as(topic)
                        .hasSize(CUSTOMERS)
                        .doesNotContainNull();
            }
        }
    }

    @Test
    void refuses_a_join_of_tables_that_are_partitioned_by_different_bytes() {
        builder.table("names", Consumed.with(Serdes.Long(), Serdes.String()))
                .join(builder.table("customers", Long.class, Customer.class), (name, customer) -> name);
        assertThatThrownBy(() -> driver(Map.of()))
                .isInstanceOf(TopologyException.class)
                .hasMessageContainingAll("[names]", "the same key serde");
    }

    @Test
    void refuses_to_read_one_topic_as_different_classes() {
        builder.stream("orders", Order.class);
        assertThatThrownBy(() -> builder.table("orders", Long.class, Order.class))
                .hasMessageContaining("read it once");
    }

    @Test
    void refuses_a_class_that_is_no_record() {
        assertThatThrownBy(() -> builder.stream("orders", StringBuilder.class)).hasMessageContaining("use a record");
    }

    @Test
    void names_the_class_overload_for_a_topic_without_a_serde() {
        builder.stream("orders").to("out");
        assertThatThrownBy(() -> driver(Map.of())).hasMessageContaining("stream(topic, Order.class)");
    }

    @Test
    void refuses_avro_without_a_registry() {
        builder.stream("orders", Order.class).to("out");
        var config = Map.of("application.id", "app", "bootstrap.servers", "127.0.0.1:1", "format", "avro");
        assertThatThrownBy(() -> new StreamsApplication(builder.build(), config))
                .hasMessageContaining("set schema.registry.url");
    }

    private TopologyDriver driver(Map<String, ?> config) {
        return new TopologyDriver(builder.build(), config, 5);
    }

    private static byte[] bytesOfFirstValue(TopologyDriver driver, String topic) {
        return driver.createOutputTopic(
                        topic,
                        Serdes.ByteArray().deserializer(),
                        Serdes.ByteArray().deserializer())
                .readValue();
    }
}
