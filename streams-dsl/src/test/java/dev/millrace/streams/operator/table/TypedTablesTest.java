package dev.millrace.streams.operator.table;

import static dev.millrace.streams.operator.table.TableFixture.TEXT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.serde.JsonSerde;
import dev.millrace.streams.testing.TestInputTopic;
import dev.millrace.streams.testing.TopologyDriver;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Joins and aggregates of tables of records, which name no serde, and their meeting with tables that do. */
class TypedTablesTest {

    private static final int ROWS = 12;

    record CustomerId(String region, int number) {}

    record Customer(String country) {}

    record Order(CustomerId customer, BigDecimal amount) {}

    record Sale(String country, BigDecimal amount) {}

    record Country(String code) {}

    record Visit(String customer) {}

    record VisitWithPage(String customer, String page) {}

    @AutoClose
    private final TableFixture test = new TableFixture();

    @Test
    void records_are_keys_and_values_of_joins_and_aggregates() {
        KTable<CustomerId, Customer> customers = test.builder.table("customers", CustomerId.class, Customer.class);
        KTable<Country, BigDecimal> sums = test.builder
                .table("orders", Long.class, Order.class)
                .join(customers, Order::customer, (order, customer) -> new Sale(customer.country(), order.amount()))
                .groupBy((id, sale) -> KeyValue.pair(new Country(sale.country()), sale.amount()))
                .reduce(BigDecimal::add, BigDecimal::subtract);
        KTable<Country, Long> counts = customers
                .groupBy((id, customer) -> KeyValue.pair(new Country(customer.country()), id))
                .count();
        sums.join(counts, (sum, count) -> sum + " of " + count).toStream().to("result");
        try (var driver = new TopologyDriver(test.builder.build(), Map.of(), 4)) {
            TestInputTopic<CustomerId, Customer> people =
                    driver.createInputTopic("customers", CustomerId.class, Customer.class);
            for (int number = 0; number < ROWS; number++) {
                driver.createInputTopic("orders", Long.class, Order.class)
                        .pipeInput((long) number, new Order(new CustomerId("EU", number), new BigDecimal("1.10")));
                people.pipeInput(new CustomerId("EU", number), new Customer("FR"));
            }
            driver.rebalance();
            people.pipeInput(new CustomerId("EU", 3), new Customer("IT"));

            var rows = new HashMap<Country, String>();
            driver.createOutputTopic("result", Country.class, String.class)
                    .readRecordsToList()
                    .forEach(record -> rows.put(record.key(), record.value()));
            assertThat(rows).isEqualTo(Map.of(new Country("FR"), "12.10 of 11", new Country("IT"), "1.10 of 1"));
        }
    }

    @Test
    void a_join_by_key_with_a_table_that_has_another_key_serde_is_refused() {
        KTable<Long, String> joined =
                test.builder.table("customers", Long.class, Customer.class).join(names(), (customer, name) -> name);
        assertThatThrownBy(() -> test.start(joined, 4))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("give both the same key serde");
    }

    @Test
    void the_same_key_serde_mends_that_join() {
        KTable<Long, Customer> customers = test.builder.table(
                "customers",
                Long.class,
                Customer.class,
                Consumed.with(null, null),
                Materialized.with(Serdes.Long(), null));
        assertAllMatch(customers.join(names(), (customer, name) -> name));
    }

    @Test
    void a_foreign_key_finds_its_row_in_a_table_with_a_key_serde() {
        assertAllMatch(test.builder
                .table("customers", Long.class, Customer.class)
                .join(names(), (id, customer) -> id, (customer, name) -> name));
    }

    @Test
    void a_table_with_a_key_serde_finds_its_partners_in_a_typed_table() {
        assertAllMatch(names().join(
                        test.builder.table("customers", Long.class, Customer.class),
                        (id, name) -> id,
                        (name, customer) -> name));
    }

    @Test
    void a_foreign_key_join_updates_rows_that_were_stored_before_a_field_was_added() {
        TopologyDriver driver = test.start(visits(test, Visit.class, Visit::customer), 2);
        test.put("visits", "1", "{\"customer\":\"ada\"}");
        test.put("countries", "ada", "UK");
        test.skipChanges();

        var next = new TableFixture();
        driver.restartWith(next.topologyOf(visits(next, VisitWithPage.class, VisitWithPage::customer)));
        test.put("countries", "ada", "FR");
        assertThat(test.changes()).containsExactly("1=VisitWithPage[customer=ada, page=null] FR");
    }

    private static <V> KTable<String, String> visits(TableFixture test, Class<V> type, Function<V, String> customer) {
        return test.builder
                .table("visits", Consumed.with(TEXT, JsonSerde.of(type)))
                .join(test.table("countries"), customer, (visit, country) -> visit + " " + country);
    }

    private KTable<Long, String> names() {
        return test.builder.table("names", Consumed.with(Serdes.Long(), TEXT));
    }

    private void assertAllMatch(KTable<Long, String> joined) {
        TopologyDriver driver = test.start(joined, 4);
        for (long id = 0; id < ROWS; id++) {
            driver.createInputTopic("customers", Long.class, Customer.class).pipeInput(id, new Customer("FR"));
            driver.createInputTopic("names", Serdes.Long().serializer(), TEXT.serializer())
                    .pipeInput(id, "name");
        }
        assertThat(test.changes())
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, ROWS).mapToObj(id -> id + "=name").toList());
    }
}
