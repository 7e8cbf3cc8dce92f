package dev.millrace.streams.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.kstream.Grouped;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.processor.ContextualProcessor;
import dev.millrace.streams.state.KeyValueStore;
import dev.millrace.streams.testing.TopologyDriver;
import java.math.BigDecimal;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class KeyTypeCheckTest {

    record Order(int customer) {}

    sealed interface Party {}

    record Person(int id) implements Party {}

    record Company(String name) implements Party {}

    private static Topology counts(Function<Integer, Object> keyOf, String store) {
        var builder = new StreamsBuilder();
        builder.stream("orders", Order.class)
                .groupBy((key, order) -> keyOf.apply(order.customer()), Grouped.as("by-customer"))
                .count(Materialized.as(store));
        return builder.build();
    }

    private static void order(TopologyDriver driver, int customer) {
        driver.createInputTopic("orders", Order.class).pipeInput("order", new Order(customer));
    }

    static Stream<Function<Integer, Object>> otherKeys() {
        return Stream.of(Integer::longValue, String::valueOf, BigDecimal::new, Order::new);
    }

    @ParameterizedTest
    @MethodSource("otherKeys")
    void another_type_of_key_is_refused_and_the_former_program_continues(Function<Integer, Object> changed) {
        try (var driver = new TopologyDriver(
                counts(id -> id, "counts"), Map.of("production.exception.handler", "log-and-continue"), 8)) {
            order(driver, 7);
            driver.restartWith(counts(changed, "counts"));
            assertThatThrownBy(() -> order(driver, 7))
                    .hasMessage("The key type " + changed.apply(7).getClass().getName()
                            + " differs from that of the earlier keys of store 'counts', whose rows would not be found: "
                            + "change the type back, or give the store another name.");

            driver.restartWith(counts(id -> id, "counts"));
            assertThat(driver.getKeyValueStore("counts").all()).containsExactly(KeyValue.pair(7, 2L));
        }
    }

    @Test
    void a_store_with_another_name_takes_the_new_type() {
        try (var driver = new TopologyDriver(counts(id -> id, "counts"))) {
            order(driver, 7);
            driver.restartWith(counts(Integer::longValue, "wider"));
            order(driver, 7);
            assertThat(driver.getKeyValueStore("wider").all()).containsExactly(KeyValue.pair(7L, 1L));
        }
    }

    @Test
    void the_store_of_a_processor_refuses_another_type() {
        try (var driver = new TopologyDriver(lookups(id -> id))) {
            order(driver, 7);
            driver.restartWith(lookups(Integer::longValue));
            assertThatThrownBy(() -> order(driver, 7)).hasMessageStartingWith("The key type java.lang.Long differs");
        }
    }

    private static Topology lookups(Function<Integer, Object> keyOf) {
        var builder = new StreamsBuilder();
        builder.stream("orders", Order.class)
                .process(
                        () -> new ContextualProcessor<String, Order, Void, Void>() {
                            @Override
                            public void process(dev.millrace.streams.processor.Record<String, Order> record) {
                                KeyValueStore<Object, Order> seen = context().getStateStore("seen");
                                seen.put(keyOf.apply(record.value().customer()), record.value());
                            }
                        },
                        Materialized.as("seen"));
        return builder.build();
    }

    @Test
    void the_classes_of_a_sealed_interface_share_a_store() {
        try (var driver = new TopologyDriver(counts(id -> id > 0 ? new Person(id) : new Company("a"), "counts"))) {
            order(driver, 7);
            order(driver, 0);
            assertThat(driver.getKeyValueStore("counts").all()).hasSize(2);
        }
    }

    @Test
    void a_table_that_only_a_stream_looks_up_refuses_another_type() {
        try (var driver = new TopologyDriver(joins(id -> id))) {
            driver.createInputTopic("customers", Person.class).pipeInput("row", new Person(7));
            driver.restartWith(joins(Integer::longValue));
            assertThatThrownBy(() -> order(driver, 7)).hasMessageContaining("earlier keys of store 'customers-table'");
        }
    }

    private static Topology joins(Function<Integer, Object> keyOf) {
        var builder = new StreamsBuilder();
        builder.stream("orders", Order.class)
                .selectKey((key, order) -> keyOf.apply(order.customer()))
                .join(
                        builder.table("customers", Person.class, person -> keyOf.apply(person.id())),
                        (order, person) -> person);
        return builder.build();
    }
}
