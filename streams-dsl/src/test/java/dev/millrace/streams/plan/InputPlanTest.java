package dev.millrace.streams.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.kstream.Joined;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.Repartitioned;
import dev.millrace.streams.process.progress.CaughtUpTimes;
import dev.millrace.streams.testing.TopologyDriver;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class InputPlanTest {

    record Order(long customer, long amount) {}

    record Customer(long id, long region) {}

    record Region(long id, String name) {}

    private static KTable<Long, String> regionsOfCustomers(StreamsBuilder builder) {
        return builder.table("customers", Customer.class, Customer::id)
                .join(
                        builder.table("regions", Region.class, Region::id),
                        Customer::region,
                        (customer, region) -> region.name());
    }

    private static KStream<Long, Order> orders(StreamsBuilder builder) {
        return builder.stream("orders", Order.class).selectKey((key, order) -> order.customer());
    }

    @Property(seed = "1", tries = 20)
    void each_order_finds_the_rows_that_were_piped_before_the_commit(
            @ForAll @IntRange(min = 1, max = 4) int partitions, @ForAll long seed) {
        var random = new Random(seed);
        var builder = new StreamsBuilder();
        orders(builder)
                .join(regionsOfCustomers(builder), (order, region) -> region)
                .to("out");
        try (var driver = new TopologyDriver(builder.build(), Map.of("format", "json"), partitions)) {
            driver.commitWhenTold();
            var pipes = new ArrayList<Runnable>();
            var expected = new HashMap<Long, String>();
            for (long number = 0; number < 10; number++) {
                long id = number;
                pipes.add(() -> driver.createInputTopic("orders", Order.class)
                        .pipeInput(null, new Order(id, 1), random.nextInt(100)));
                pipes.add(() -> driver.createInputTopic("customers", Customer.class)
                        .pipeInput(null, new Customer(id, 9 - id), random.nextInt(100)));
                pipes.add(() -> driver.createInputTopic("regions", Region.class)
                        .pipeInput(null, new Region(id, "r" + id), random.nextInt(100)));
                expected.put(id, "r" + (9 - id));
            }
            pipes.add(driver::crash);
            Collections.shuffle(pipes, random);
            pipes.forEach(Runnable::run);
            driver.commit();

            assertThat(driver.createOutputTopic("out", Long.class, String.class).readKeyValuesToMap())
                    .isEqualTo(expected);
        }
    }

    @Test
    void only_the_streams_that_meet_a_table_wait_for_it() {
        var builder = new StreamsBuilder();
        orders(builder)
                .join(regionsOfCustomers(builder), (order, region) -> region, Joined.as("placed"))
                .to("out");
        builder.stream("clicks", Order.class).to("copies");
        Topology topology = builder.build();
        var rules = new HashMap<>(
                new InternalTopics("app", topology.plan()).inputPlan().rules());
        rules.values().removeIf(rule -> !rule.waitsForTables());

        assertThat(rules).containsOnlyKeys("app-placed-repartition");
        assertThat(topology.tableTopics()).containsExactly("customers", "regions");
    }

    @Test
    void tables_that_are_joined_by_a_foreign_key_are_loaded_when_their_topics_have_no_lag() {
        var builder = new StreamsBuilder();
        orders(builder)
                .join(regionsOfCustomers(builder), (order, region) -> region)
                .to("out");
        TopicFlow tables =
                new InternalTopics("app", builder.build().plan()).inputPlan().tables();
        var ends = new HashMap<TopicPartition, Long>();
        tables.feeds().keySet().forEach(topic -> ends.put(new TopicPartition(topic, 0), 0L));

        var loading = new CaughtUpTimes(tables);
        loading.onOffsets(100, Map.of(), ends);
        assertThat(loading.overallMs()).isEqualTo(100);
    }

    @Test
    void a_topic_that_feeds_itself_counts_as_input_from_outside() {
        var builder = new StreamsBuilder();
        orders(builder)
                .repartition(Repartitioned.as("again"))
                .filter((key, order) -> order.amount() > 0)
                .to("orders");
        TopicFlow flow =
                new InternalTopics("app", builder.build().plan()).inputPlan().flow();

        assertThat(flow.feeds().keySet()).containsExactly("orders", "app-again-repartition");
        assertThat(flow.upstreamOf(Set.of("orders"))).isEmpty();
    }
}
