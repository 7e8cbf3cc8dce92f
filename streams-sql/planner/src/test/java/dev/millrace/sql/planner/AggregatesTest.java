package dev.millrace.sql.planner;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Aggregates spare the topics and the joins around them work, and have the same results for it. */
class AggregatesTest {

    private static final Tables TABLES = new Tables()
            .with("orders", "customer bigint, amount bigint", false)
            .with("customers", "id bigint, country text", true, "id")
            .with("readings", "id bigint, level float8", true, "id")
            .with("prices", "id bigint, price numeric", true, "id");

    @Test
    void a_task_sends_one_row_for_each_group_and_commit() {
        String sql = "SELECT customer, count(*), min(amount), max(amount) FROM orders GROUP BY customer";
        try (var query = new QueryDriver(TABLES.plan(sql, null, 2), Map.of(), 2)) {
            addOrders(query);
            query.commit();

            assertThat(records(query, "exchange-1-repartition")).isEqualTo(4);
            assertThat(query.rows(Tables.RESULT))
                    .containsExactlyInAnyOrder(List.of(0L, 50L, 0L, 98L), List.of(1L, 50L, 1L, 99L));
        }
    }

    @Test
    void partial_sums_carry_updates_and_infinite_values() {
        try (var query = new QueryDriver(TABLES.plan("SELECT count(level), sum(level) FROM readings", null, 2))) {
            assertThat(withLevels(query, 1.5, Double.POSITIVE_INFINITY)).containsExactly(2L, Double.POSITIVE_INFINITY);
            assertThat(withLevels(query, Double.NaN, 2.0)).containsExactly(2L, Double.NaN);
            assertThat(withLevels(query, 0.25, 3.0)).containsExactly(2L, 3.25);
            assertThat(withLevels(query, 0.5, 4.0)).containsExactly(2L, 4.5);

            query.delete("readings", 0L);
            query.delete("readings", 1L);
            query.commit();

            assertThat(query.rows(Tables.RESULT)).containsExactly(Arrays.asList(0L, null));
        }
    }

    @Test
    void a_sum_of_parts_has_the_largest_scale_of_its_present_values() {
        try (var query = new QueryDriver(TABLES.plan("SELECT sum(price) FROM prices", null, 2), Map.of(), 1)) {
            query.put("prices", 0L, Map.of("id", 0L, "price", new BigDecimal("1.5")));
            query.put("prices", 1L, Map.of("id", 1L, "price", new BigDecimal("1.000")));
            query.commit();
            assertThat(query.rows(Tables.RESULT)).containsExactly(List.of(new BigDecimal("2.500")));

            query.put("prices", 0L, Map.of("id", 0L, "price", new BigDecimal("2.5")));
            query.put("prices", 1L, Map.of("id", 1L, "price", new BigDecimal("1")));
            query.commit();

            assertThat(query.rows(Tables.RESULT)).containsExactly(List.of(new BigDecimal("3.5")));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void a_join_reads_the_groups_as_they_were_last_sent_and_keeps_no_copy(int partitions) {
        String sql = "SELECT country, count(*) FROM orders JOIN customers ON id = customer GROUP BY country";
        try (var query = new QueryDriver(TABLES.plan(sql, null, partitions))) {
            query.put("customers", 0L, Map.of("id", 0L, "country", "NL"));
            addOrders(query);
            query.commit();
            // In one partition, it also finds the customers in their table.
            assertThat(records(query, "join-1-changelog")).isEqualTo(partitions == 1 ? 0 : 1);

            query.crash();
            addOrders(query);
            query.put("customers", 0L, Map.of("id", 0L, "country", "BE"));
            query.put("customers", 1L, Map.of("id", 1L, "country", "FR"));
            query.commit();

            assertThat(query.rows(Tables.RESULT)).containsExactlyInAnyOrder(List.of("BE", 100L), List.of("FR", 100L));
        }
    }

    private static void addOrders(QueryDriver query) {
        for (long id = 0; id < 100; id++) {
            query.put("orders", id, Map.of("customer", id % 2, "amount", id));
        }
    }

    private static List<Object> withLevels(QueryDriver query, double first, double second) {
        query.put("readings", 0L, Map.of("id", 0L, "level", first));
        query.put("readings", 1L, Map.of("id", 1L, "level", second));
        query.commit();
        return query.rows(Tables.RESULT).get(0);
    }

    private static int records(QueryDriver query, String topic) {
        return query.driver
                .createOutputTopic("test-" + topic, new ByteArrayDeserializer(), new ByteArrayDeserializer())
                .readKeyValuesToList()
                .size();
    }
}
