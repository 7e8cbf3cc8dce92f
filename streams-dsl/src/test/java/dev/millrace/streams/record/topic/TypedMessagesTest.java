package dev.millrace.streams.record.topic;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.streams.testing.TopologyDriver;
import java.time.DayOfWeek;
import java.util.EnumSet;
import java.util.Map;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** The messages of a job that names no serde. They name its components, and no class of the library. */
class TypedMessagesTest {

    record Order(long id) {}

    private final StreamsBuilder builder = new StreamsBuilder();

    @Test
    void gives_one_remedy_for_a_value_that_does_not_fit() {
        builder.stream("in", String.class, Order.class, Consumed.as("orders")).to("out");
        assertThatThrownBy(() -> pipe("{\"id\":\"x\"}"))
                .hasMessage(
                        "Operator 'orders' can't read the value from topic 'in', topic=in partition=0 offset=0: "
                                + "Order.id: the value is no number, so it can't be read as long: correct the value or the type. "
                                + "If only some records are bad, drop them: deserialization.exception.handler=log-and-continue.");
    }

    @Test
    void suggests_a_serde_for_another_format() {
        builder.stream("in", Order.class).to("out");
        assertThatThrownBy(() -> pipe("1;a"))
                .hasMessageContainingAll("offset=0: the bytes are neither Avro nor JSON", "serde in Consumed");
    }

    @Test
    void names_the_component_of_an_output_without_a_schema() {
        record Ids(long[] ids) {}
        builder.stream("in", Order.class)
                .mapValues(order -> new Ids(new long[1]))
                .to("out", Produced.as("ids"));
        assertThatThrownBy(() -> pipe("{\"id\":1}"))
                .hasMessageStartingWith("Operator 'ids' can't write the value for topic 'out', topic=in partition=0 "
                        + "offset=0: Ids.ids: the value has the type long[], which has no schema");
    }

    @Test
    void refuses_to_store_a_collection_that_it_could_not_read() {
        record Days(EnumSet<DayOfWeek> days) {}
        builder.stream("in", Order.class)
                .groupByKey()
                .aggregate(
                        () -> new Days(EnumSet.of(DayOfWeek.MONDAY)), (key, order, days) -> days, Materialized.as("d"));
        assertThatThrownBy(() -> pipe("{\"id\":1}"))
                .hasMessageEndingWith("can't write the value for store 'd': "
                        + "Days.days: the type EnumSet<DayOfWeek> can't be stored: declare a List, Set or Map.");
    }

    @Test
    void asks_for_a_name_for_the_second_table_of_a_topic() {
        builder.table("in", Order.class, Order::id);
        assertThatThrownBy(() -> builder.table("in", Order.class, Order::toString))
                .hasMessageContainingAll("'in' is read as two tables", "Consumed.as()");
        builder.table("in", Order.class, Order::toString, Consumed.as("by-text"), Materialized.as("by-text"));
        pipe("{\"id\":1}");
    }

    @Test
    void refuses_a_second_global_table_of_a_topic() {
        builder.globalTable("in", Order.class, Order::id);
        assertThatThrownBy(() -> builder.globalTable("in", Order.class, Order::toString))
                .hasMessageContaining("'in' is read as two global tables");
    }

    private void pipe(String value) {
        try (var driver = new TopologyDriver(builder.build(), Map.of(), 1)) {
            driver.createInputTopic("in", new StringSerializer(), new StringSerializer())
                    .pipeInput("key", value);
        }
    }
}
