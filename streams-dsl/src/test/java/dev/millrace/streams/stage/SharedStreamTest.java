package dev.millrace.streams.stage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.JoinWindows;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.testing.TopologyDriver;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** Joins of one stream whose other sides are partitioned in different ways. */
class SharedStreamTest {

    record Order(long customerId) {}

    record Customer(long id, String name) {}

    @Test
    void joins_one_stream_with_a_table_of_classes_a_table_with_serdes_and_a_stream() {
        var builder = new StreamsBuilder();
        KStream<Long, Order> orders = builder.stream("orders", Order.class).selectKey((key, order) -> order.customerId);
        var customers = builder.table("customers", Customer.class, Customer::id);
        var levels = builder.table("levels", Consumed.with(Serdes.Long(), Serdes.String()));
        orders.join(customers, (order, customer) -> customer.name).to("named");
        orders.join(levels, (order, level) -> level).to("rated");
        orders.join(orders, (one, other) -> "pair", JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofDays(1)))
                .to("paired");

        try (var driver = new TopologyDriver(builder.build(), Map.of(), 3)) {
            var levelRows = driver.createInputTopic("levels", Serdes.Long().serializer(), new StringSerializer());
            var expected = new HashMap<Long, String>();
            for (long id = 0; id < 10; id++) {
                expected.put(id, "of " + id);
                driver.createInputTopic("customers", Customer.class).pipeInput(null, new Customer(id, "of " + id));
                levelRows.pipeInput(id, "of " + id);
                driver.createInputTopic("orders", Order.class).pipeInput(null, new Order(id));
            }

            assertThat(driver.createOutputTopic("named", Long.class, String.class)
                            .readKeyValuesToMap())
                    .isEqualTo(expected);
            assertThat(driver.createOutputTopic("rated", Long.class, String.class)
                            .readKeyValuesToMap())
                    .isEqualTo(expected);
            assertThat(driver.createOutputTopic("paired", Long.class, String.class)
                            .readKeyValuesToMap())
                    .containsOnlyKeys(expected.keySet());
        }
    }
}
