package dev.millrace.streams.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.streams.kstream.TableJoined;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.Supplier;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Orders are joined with their customers and summed by country: exactly once, by two instances, with more state than memory. */
@Tag("long")
class ForeignKeyJoinOnBrokerTest {

    private static final Serde<String> TEXT = Serdes.String();
    private static final long SEED = Long.getLong("seed", 1);
    private static final int ORDERS = 6_000;
    private static final int CUSTOMERS = 200;
    private static final int TASKS = 3 + 2 + 3;

    record Order(String customer, long amount) {
        static Order parse(String text) {
            String[] parts = text.split(" ", -1);
            return new Order(parts[0], Long.parseLong(parts[1]));
        }
    }

    record Sale(String country, long amount) {}

    @AutoClose
    private final TestCluster cluster = new TestCluster();

    private final String applicationId = "sales-" + UUID.randomUUID().toString().substring(0, 8);
    private final String ordersTopic = cluster.newTopic("orders", 3);
    private final String customersTopic = cluster.newTopic("customers", 2);
    private final String totalsTopic = cluster.newTopic("totals", 1);
    private final Map<String, String> orders = new HashMap<>();
    private final Map<String, String> countries = new HashMap<>();
    private final Random random = new Random(SEED);

    @Test
    void the_sums_are_exact_through_rebalances_and_a_restart() {
        produce(ORDERS, CUSTOMERS);
        try (StreamsApplication first = instance("first")) {
            first.start();
            try (StreamsApplication second = instance("second")) {
                second.start();
                awaitTasks(first, second);
                produce(ORDERS / 3, CUSTOMERS / 3);
            }
            produce(ORDERS / 3, CUSTOMERS / 3);
            assertExact(first);
        }

        // Most subscriptions are on disk by now, and half of them are those of one customer.
        countries.put("customer-0", "nowhere");
        cluster.produce(customersTopic, List.of(new Event("customer-0", "nowhere", 0)));
        try (StreamsApplication first = instance("first");
                StreamsApplication second = instance("second")) {
            first.start();
            second.start();
            awaitTasks(first, second);
            assertExact(first);
            produce(ORDERS / 3, CUSTOMERS / 3);
            assertExact(first);
            for (String topic : List.of("requests", "responses")) {
                String name = applicationId + "-sales-" + topic + "-repartition";
                Awaitility.await(name + " purged")
                        .until(() -> cluster.beginnings(name).values().stream().allMatch(offset -> offset > 0));
            }
        }
    }

    private Topology topology() {
        var builder = new StreamsBuilder();
        KTable<String, String> customers = builder.table(customersTopic, Consumed.with(TEXT, TEXT));
        builder.table(ordersTopic, Consumed.with(TEXT, TEXT))
                .mapValues(Order::parse)
                .join(
                        customers,
                        Order::customer,
                        (order, country) -> new Sale(country, order.amount()),
                        TableJoined.as("sales"))
                .groupBy((id, sale) -> KeyValue.pair(sale.country(), sale))
                .aggregate(
                        () -> 0L,
                        (country, sale, sum) -> sum + sale.amount(),
                        (country, sale, sum) -> sum - sale.amount())
                .toStream()
                .to(totalsTopic, Produced.with(TEXT, Serdes.Long()));
        return builder.build();
    }

    private StreamsApplication instance(String name) {
        return new StreamsApplication(
                topology(),
                Map.of(
                        "application.id", applicationId,
                        "bootstrap.servers", cluster.bootstrap(),
                        "processing.guarantee", "exactly_once_v2",
                        "commit.interval.ms", 50,
                        "heartbeat.interval.ms", 100,
                        "repartition.purge.interval.ms", 200,
                        "state.dir", cluster.folder(name).toString(),
                        "state.memory.max.bytes", 65_536,
                        "statestore.cache.max.bytes", 16_384));
    }

    private void produce(int orderChanges, int customerChanges) {
        change(
                customersTopic,
                countries,
                customerChanges,
                () -> "customer-" + random.nextInt(CUSTOMERS),
                () -> "country-" + random.nextInt(9));
        change(
                ordersTopic,
                orders,
                orderChanges,
                () -> "order-" + random.nextInt(ORDERS),
                () -> "customer-" + (random.nextBoolean() ? 0 : random.nextInt(CUSTOMERS)) + " "
                        + random.nextInt(1, 100));
    }

    private void change(
            String topic, Map<String, String> rows, int count, Supplier<String> keys, Supplier<String> values) {
        var events = new ArrayList<Event>();
        for (int index = 0; index < count; index++) {
            String key = keys.get();
            String value = rows.compute(key, (same, old) -> random.nextInt(8) == 0 ? null : values.get());
            events.add(new Event(key, value, index));
        }
        cluster.produce(topic, events);
    }

    private static void awaitTasks(StreamsApplication first, StreamsApplication second) {
        Awaitility.await("both instances have tasks").until(() -> {
            long running = second.metrics().tasksRunning();
            return running > 0 && running < TASKS && first.metrics().tasksRunning() + running == TASKS;
        });
    }

    private void assertExact(StreamsApplication application) {
        Awaitility.await("input drained").until(application::drained);
        var expected = new HashMap<String, Long>();
        orders.values().stream()
                .map(Order::parse)
                .filter(order -> countries.containsKey(order.customer()))
                .forEach(order -> expected.merge(countries.get(order.customer()), order.amount(), Long::sum));
        var totals = new HashMap<String, Long>();
        cluster.readCommitted(totalsTopic).forEach(record -> totals.put(record.key(), record.value()));
        totals.values().removeIf(sum -> sum == 0);
        assertThat(totals).as("seed %d", SEED).isNotEmpty().isEqualTo(expected);
    }
}
