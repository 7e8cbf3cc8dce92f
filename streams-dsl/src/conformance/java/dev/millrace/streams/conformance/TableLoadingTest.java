package dev.millrace.streams.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.ApplicationState;
import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.errors.MissingTopicException;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Materialized;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables that are loaded before the streams that join them. */
@Tag("long")
class TableLoadingTest {

    private static final Serde<String> TEXT = Serdes.String();
    private static final int CUSTOMERS = 3_000;

    private static TestCluster cluster;

    private final StreamsBuilder builder = new StreamsBuilder();
    private final String orders = cluster.newTopic("orders", 2);
    private final Map<Long, String> joined = new ConcurrentHashMap<>();

    record Order(long customer) {}

    record Customer(long id, String name) {}

    @BeforeAll
    static void startBroker() {
        cluster = new TestCluster();
    }

    @AfterAll
    static void stopBroker() {
        cluster.close();
    }

    /** Writes an order for each customer, with an earlier timestamp than the customer's. */
    private void write(String customers, String name) {
        cluster.produce(
                customers,
                LongStream.range(0, CUSTOMERS)
                        .mapToObj(id -> new Event("" + id, "{\"id\":" + id + ",\"name\":\"" + name + "\"}", 2_000))
                        .toList());
        cluster.produce(
                orders,
                LongStream.range(0, CUSTOMERS)
                        .mapToObj(id -> new Event("order " + id, "{\"customer\":" + id + "}", 1_000))
                        .toList());
    }

    private void awaitAllJoinedWith(String name, StreamsApplication... instances) {
        Awaitility.await().until(() -> Arrays.stream(instances).allMatch(StreamsApplication::drained));
        assertThat(joined).hasSize(CUSTOMERS);
        assertThat(joined.values()).allMatch(row -> row.contains(name));
        joined.clear();
    }

    @ParameterizedTest
    @ValueSource(strings = {"at_least_once", "exactly_once_v2"})
    void each_start_loads_a_table_of_classes_before_it_joins(String guarantee) {
        String customers = cluster.newTopic("customers", 3);
        builder.stream(orders, Order.class)
                .selectKey((key, order) -> order.customer())
                .join(builder.table(customers, Customer.class, Customer::id), (order, customer) -> customer.name())
                .foreach(joined::put);
        var settings = Map.of("format", "json", "processing.guarantee", guarantee, "commit.interval.ms", 300);
        try (var instances = new Instances(cluster, builder.build(), settings)) {
            write(customers, "old");
            StreamsApplication first = instances.start("a");
            StreamsApplication second = instances.start("b");
            awaitAllJoinedWith("old", first, second);
            first.close();
            second.close();

            write(customers, "new");
            awaitAllJoinedWith("new", instances.start("a"));
        }
    }

    @Test
    void a_new_aggregate_is_refused_until_a_new_store_sends_it_the_rows_that_a_stream_then_joins() {
        String customers = cluster.newTopic("customers", 1);
        int rows = 41_000;
        cluster.produce(
                customers,
                LongStream.range(0, rows)
                        .mapToObj(id -> new Event("" + id, "{\"id\":" + id + ",\"name\":\"a\"}", 2_000))
                        .toList());
        var settings = Map.of(
                "application.id",
                customers,
                "bootstrap.servers",
                cluster.bootstrap(),
                "processing.guarantee",
                "exactly_once_v2",
                "state.dir",
                cluster.folder(customers).toString());
        builder.table(customers, Customer.class, Customer::id);
        assertThat(run(builder.build(), settings)).isNull();
        cluster.produce(orders, List.of(new Event("order", "{\"customer\":1}", 0)));

        assertThat(run(namesakes(customers, table -> table), settings))
                .hasMessageStartingWith("Aggregate 'names' is new");
        assertThat(run(namesakes(customers, table -> table.mapValues(row -> row, Materialized.as("copy"))), settings))
                .isNull();
        assertThat(joined).isEqualTo(Map.of(1L, "" + rows));
    }

    /** Joins each order with the number of customers that are named "a". */
    private Topology namesakes(String customers, UnaryOperator<KTable<Long, Customer>> prepared) {
        var changed = new StreamsBuilder();
        KTable<String, Long> names = prepared.apply(changed.table(customers, Customer.class, Customer::id))
                .groupBy((id, customer) -> KeyValue.pair(customer.name(), id))
                .count(Materialized.as("names"));
        changed.stream(orders, Order.class)
                .selectKey((key, order) -> "a")
                .leftJoin(names, (order, count) -> KeyValue.pair(order.customer(), "" + count))
                .foreach((name, result) -> joined.put(result.key, result.value));
        return changed.build();
    }

    /** Returns the failure, or null if the application has processed all its input. */
    private static Throwable run(Topology topology, Map<String, String> settings) {
        try (var application = new StreamsApplication(topology, settings)) {
            application.start();
            Awaitility.await()
                    .until(() -> application.state() == ApplicationState.ERROR
                            || (application.state() == ApplicationState.RUNNING && application.drained()));
            return application.failure();
        }
    }

    @Test
    void each_instance_loads_a_global_table_beyond_its_memory_and_continues_after_a_restart() {
        String customers = cluster.newTopic("customers", 3);
        var keysRead = new AtomicInteger();
        Serde<String> counted = Serdes.serdeFrom(TEXT.serializer(), (topic, bytes) -> {
            keysRead.incrementAndGet();
            return new String(bytes, UTF_8);
        });
        builder.stream(orders, Order.class)
                .selectKey((key, order) -> order.customer())
                .join(
                        builder.globalTable(customers, Consumed.with(counted, TEXT)),
                        (id, order) -> "" + id,
                        (order, row) -> row)
                .foreach(joined::put);
        var settings = Map.of(
                "processing.guarantee", "exactly_once_v2", "state.memory.max.bytes", 1 << 20, "num.stream.threads", 2);
        try (var instances = new Instances(cluster, builder.build(), settings)) {
            write(customers, "old".repeat(100));
            StreamsApplication first = instances.start("a");
            StreamsApplication second = instances.start("b");
            awaitAllJoinedWith("old", first, second);
            assertThat(keysRead.getAndSet(0)).isEqualTo(2 * CUSTOMERS);
            first.close();
            second.close();

            write(customers, "new");
            StreamsApplication again = instances.start("a");
            awaitAllJoinedWith("new", again);
            assertThat(keysRead.getAndSet(0)).isEqualTo(CUSTOMERS);

            cluster.produce(customers, List.of(new Event("1", "live", 0)));
            Awaitility.await().until(again::drained);
            cluster.produce(orders, List.of(new Event("order", "{\"customer\":1}", 0)));
            Awaitility.await().until(() -> joined.equals(Map.of(1L, "live")));
        }
    }

    @Test
    void a_missing_topic_of_a_global_table_is_named() {
        builder.stream(orders, Order.class)
                .join(
                        builder.globalTable("absent", Long.class, Customer.class),
                        (key, order) -> order.customer(),
                        (order, row) -> row);
        try (var instances = new Instances(cluster, builder.build(), Map.of("input.topics.wait.ms", 0))) {
            StreamsApplication instance = instances.start("a");
            Awaitility.await().until(() -> instance.state() == ApplicationState.ERROR);
            assertThat(instance.failure())
                    .isInstanceOf(MissingTopicException.class)
                    .hasMessageContaining("[absent]");
        }
    }
}
