package dev.millrace.streams.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.rows.position.Position;
import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.streams.lockstep.FakePositions;
import dev.millrace.streams.runtime.Hosting;
import dev.millrace.streams.runtime.input.HostedInput;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Applications whose host offers positions. Records beyond the newest position are in the topics all the time. */
@Tag("long")
class StepsOnBrokerTest {
    private static final Serde<String> TEXT = Serdes.String();

    @AutoClose
    private static final TestCluster CLUSTER = new TestCluster();

    private final String orders = CLUSTER.newTopic("orders", 2);
    private final String customers = CLUSTER.newTopic("customers", 2);
    private final String out = CLUSTER.newTopic("out", 1);
    private final FakePositions positions = new FakePositions(() -> CLUSTER.ends(out));
    private final StreamsBuilder builder = new StreamsBuilder();
    private final Map<String, String> buyers = new HashMap<>();
    private final Map<String, String> countries = new HashMap<>();
    private final Map<Position, Map<String, Long>> expected = new HashMap<>();
    private final Random random = new Random(1);
    private volatile Set<String> indirectTopics = Set.of();

    @ParameterizedTest
    @ValueSource(strings = {"at_least_once", "exactly_once_v2"})
    void each_announced_result_is_that_of_its_position_while_instances_come_and_go(String guarantee) {
        builder.table(orders, Consumed.with(TEXT, TEXT))
                .join(builder.table(customers, Consumed.with(TEXT, TEXT)), buyer -> buyer, (buyer, country) -> country)
                .groupBy((order, country) -> KeyValue.pair(country, country))
                .count()
                .toStream()
                .to(out, Produced.with(TEXT, Serdes.Long()));
        positions.mirror(orders, customers);

        try (var instances = new Instances(CLUSTER, builder.build(), Map.of("processing.guarantee", guarantee))) {
            StreamsApplication first = start(instances, "a");
            // One customer has so many orders that the join defers some of their updates.
            write(orders, buyers, 11_000, number -> "0");
            takeSteps();
            StreamsApplication second = start(instances, "b");
            takeSteps();
            Instances.awaitTasks(6, first, second);
            takeSteps();
            positions.reach(transact());
            first.close();
            takeSteps();
        }

        assertThat(positions.claimed).containsExactly(out);
        List<ConsumerRecord<String, Long>> records = CLUSTER.readCommitted(out);
        assertThat(positions.results)
                .allSatisfy(result -> assertThat(rowsOf(result, records)).isEqualTo(expected.get(result.input())));
        if (guarantee.equals("exactly_once_v2")) {
            assertThat(records)
                    .allSatisfy(record -> assertThat(expected.values())
                            .extracting(rows -> rows.getOrDefault(record.key(), 0L))
                            .contains(record.value()));
        }
    }

    @Test
    void a_table_sends_each_key_once_for_a_step_that_outlasts_its_instance() {
        builder.table(orders, Consumed.with(TEXT, TEXT))
                .mapValues(text -> Long.valueOf(text))
                .toStream()
                .to(out, Produced.with(TEXT, Serdes.Long()));
        positions.mirror(orders);
        put(orders, "a", "1");
        put(orders, "b", "1");
        var beyond = new HashMap<>(CLUSTER.ends(orders));
        beyond.replaceAll((partition, end) -> end + 1);
        positions.reach(new Position(0, beyond, beyond));
        var settings = Map.<String, Object>of("processing.guarantee", "exactly_once_v2");
        try (var instances = new Instances(CLUSTER, builder.build(), settings)) {
            StreamsApplication first = start(instances, "a");
            await().until(() -> first.metrics().processed() == 2);
            first.close();
            put(orders, "a", "2");
            positions.reach(present(orders));
            start(instances, "b");

            await().until(this::announcedRows, Map.of("a", 2L, "b", 1L)::equals);
        }
        assertThat(CLUSTER.readCommitted(out)).hasSize(2);
    }

    @Test
    void a_stepped_stream_waits_for_its_table_only_up_to_the_position() {
        lookCustomersUp();
        positions.mirror(orders, customers);
        put(orders, "a", "0");
        put(customers, "a", "1");
        positions.reach(present(orders, customers));
        put(customers, "a", "2");

        try (var instances = new Instances(CLUSTER, builder.build(), Map.of())) {
            start(instances, "a");

            await().until(this::announcedRows, Map.of("a", 1L)::equals);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void plain_events_wait_for_the_first_position_and_are_then_announced_without_further_ones(int threads) {
        lookCustomersUp();
        indirectTopics = null; // A claim is awaited.
        put(orders, "a", "0");

        try (var instances = new Instances(CLUSTER, builder.build(), Map.of("num.stream.threads", threads))) {
            StreamsApplication application = start(instances, "a");
            await().until(() -> application.metrics().consumed() > 0);
            positions.mirror(customers);
            indirectTopics = Set.of();
            put(customers, "a", "1");
            put(customers, "b", "2");
            positions.reach(present(customers));
            await().until(this::announcedRows, Map.of("a", 1L)::equals);

            put(orders, "b", "0");
            await().until(this::announcedRows, Map.of("a", 1L, "b", 2L)::equals);
        }
    }

    @Test
    void a_plain_event_waits_for_the_position_of_an_earlier_row() {
        lookCustomersUp();
        positions.mirror(customers);
        put(customers, "a", "1");
        put(orders, "a", "0");
        positions.reach(present(customers));

        try (var instances = new Instances(CLUSTER, builder.build(), Map.of())) {
            StreamsApplication application = start(instances, "a");
            await().until(this::announcedRows, Map.of("a", 1L)::equals);
            for (String topic : List.of(customers, orders)) {
                long consumed = application.metrics().consumed();
                put(topic, "b", "2");
                await().until(() -> application.metrics().consumed() > consumed);
            }
            positions.reach(present(customers));

            await().until(this::announcedRows, Map.of("a", 1L, "b", 2L)::equals);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_global_table_is_at_the_position_of_the_step(boolean areOrdersMirrored) {
        builder.stream(orders, Consumed.with(TEXT, TEXT))
                .join(
                        builder.globalTable(customers, Consumed.with(TEXT, TEXT)),
                        (order, buyer) -> buyer,
                        (buyer, customer) -> Long.valueOf(customer))
                .to(out, Produced.with(TEXT, Serdes.Long()));
        String[] mirrored = areOrdersMirrored ? new String[] {orders, customers} : new String[] {customers};
        positions.mirror(mirrored);
        put(customers, "0", "1");
        put(orders, "a", "0");
        positions.reach(present(mirrored));
        write(customers, countries, 11_000, number -> "2");
        try (var instances = new Instances(CLUSTER, builder.build(), Map.of())) {
            start(instances, "a");
            await().until(this::announcedRows, Map.of("a", 1L)::equals);

            positions.reach(present(mirrored));
            put(orders, "b", "0");
            Position second = present(mirrored);
            put(customers, "0", "3");
            positions.reach(second);
            await().until(this::announcedRows, Map.of("a", 1L, "b", 2L)::equals);
        }
    }

    @Test
    void an_input_may_gain_and_lose_its_positions() {
        builder.stream(orders, Long.class).to(out, Produced.with(TEXT, Serdes.Long()));
        put(orders, "a", "1");

        try (var instances = new Instances(CLUSTER, builder.build(), Map.of("commit.interval.ms", 50))) {
            StreamsApplication application = start(instances, "a");
            await().until(application::drained);
            assertThat(positions.claimed).isEmpty();

            positions.mirror(orders);
            Position first = present(orders);
            put(orders, "a", "2");
            positions.reach(first);
            await().until(this::announcedRows, Map.of("a", 1L)::equals);
            assertThat(application.drained()).isFalse();

            positions.mirror();
            await().until(application::drained);
            assertThat(positions.claimed).isEmpty();
        }
    }

    @Test
    void a_job_whose_output_comes_back_through_another_waits_for_no_position() {
        builder.stream(orders, Long.class).to(out, Produced.with(TEXT, Serdes.Long()));
        positions.mirror(orders);
        indirectTopics = Set.of(out);
        put(orders, "a", "1");

        try (var instances = new Instances(CLUSTER, builder.build(), Map.of("commit.interval.ms", 50))) {
            await().until(start(instances, "a")::drained);
            assertThat(positions.claimed).isEmpty();
        }
    }

    private void lookCustomersUp() {
        builder.stream(orders, Long.class)
                .join(builder.table(customers, String.class, Long.class), (order, customer) -> customer)
                .to(out, Produced.with(TEXT, Serdes.Long()));
    }

    private StreamsApplication start(Instances instances, String name) {
        StreamsApplication application = instances.create(name);
        application.setHosting(new Hosting(
                null,
                null,
                new HostedInput(positions, true, () -> Optional.ofNullable(indirectTopics), position -> false)));
        application.start();
        return application;
    }

    private void takeSteps() {
        for (Position position : List.of(transact(), transact(), transact()).subList(0, 2)) {
            positions.reach(position);
            await().until(() ->
                    positions.results.stream().anyMatch(result -> result.input().equals(position)));
        }
    }

    private Position transact() {
        write(orders, buyers, 50, number -> "" + random.nextInt(10));
        write(customers, countries, 10, number -> "country " + random.nextInt(4));
        Position position = present(orders, customers);
        expected.put(
                position,
                buyers.values().stream().collect(Collectors.groupingBy(countries::get, Collectors.counting())));
        return position;
    }

    private static void write(String topic, Map<String, String> table, int rows, IntFunction<String> values) {
        List<Event> events = IntStream.range(0, rows)
                .mapToObj(number -> new Event("" + number, values.apply(number), 1))
                .toList();
        events.forEach(event -> table.put(event.key(), event.value()));
        CLUSTER.produce(topic, events);
    }

    private static void put(String topic, String key, String value) {
        CLUSTER.produce(topic, List.of(new Event(key, value, 1)));
    }

    private Position present(String... topics) {
        var ends = new HashMap<TopicPartition, Long>();
        List.of(topics).forEach(topic -> ends.putAll(CLUSTER.ends(topic)));
        return new Position(expected.size(), ends, ends);
    }

    private Map<String, Long> announcedRows() {
        int count = positions.results.size();
        return count == 0 ? Map.of() : rowsOf(positions.results.get(count - 1), CLUSTER.readCommitted(out));
    }

    private Map<String, Long> rowsOf(FakePositions.Result result, List<ConsumerRecord<String, Long>> records) {
        long end = result.ends().get(new TopicPartition(out, 0));
        var rows = new HashMap<String, Long>();
        records.stream()
                .filter(record -> record.offset() < end)
                .forEach(record -> rows.put(record.key(), record.value()));
        rows.values().removeIf(count -> count == 0);
        return rows;
    }
}
