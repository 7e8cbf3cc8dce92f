package dev.millrace.pipeline.sql;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.PlanJson;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.translate.QueryPlans;
import dev.millrace.sql.translate.QueryTopology;
import dev.millrace.streams.process.FailureResponse;
import dev.millrace.streams.record.stored.StoredRows;
import dev.millrace.streams.state.table.MemoryStorage;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChecksQueryTest {
    private static final OrdersAndStores TABLES = new OrdersAndStores();

    private final Map<List<Object>, Object[]> results = new HashMap<>();
    private QueryTasks tasks;

    private void start(String check) {
        String text = "-- ratio\n" + check + "\n-- refund\nSELECT id FROM orders WHERE cents < 0";
        QueryPlan plan = QueryPlans.of(
                List.of(ChecksQuery.plan("checks", text, List.of("ratio", "refund"), TABLES)), name -> name, null, 1);
        tasks = new QueryTasks(
                QueryTopology.of(PlanJson.read(PlanJson.write(plan)), TABLES).plan(),
                plan.tables().stream()
                        .map(table -> new TopicPartition(table.topic(), 0))
                        .collect(toSet()),
                FailureResponse.FAIL,
                MemoryStorage::new,
                used -> Long.MAX_VALUE,
                (topic, partition, key, value, timestampMs, headers) -> {
                    if (topic.equals("checks")) {
                        results.compute(
                                Arrays.asList(StoredRows.read(key, 0)),
                                (same, before) -> value == null ? null : StoredRows.read(value, 0));
                    }
                });
        OrdersAndStores.put(tasks, "stores", 1L, 10L);
    }

    private List<String> putOrder(long customer, long cents) {
        OrdersAndStores.put(tasks, "orders", 7L, 1L, customer, cents);
        tasks.flush(true);
        return results.values().stream()
                .map(row -> row[0] + " " + (row[1] == null ? row[2] : row[1]))
                .toList();
    }

    @Test
    void a_check_of_an_empty_table_passes() {
        start("SELECT id FROM stores WHERE id < 0");

        tasks.flush(true);

        assertThat(results.values()).map(row -> row[0] + " " + row[1]).containsExactlyInAnyOrder("ratio 0", "refund 0");
    }

    @Test
    void the_tables_of_each_check_are_found_in_the_plan_of_an_earlier_release() {
        List<Node> summaries = Stream.of("orders", "orders", "stores", "stores")
                .<Node>map(table -> new Node.Project(
                        new Node.Scan(TABLES.table(table)),
                        List.of(new Expression.Literal("of_" + table, SqlType.of(ValueType.STRING))),
                        List.of("name")))
                .toList();
        var plan =
                new QueryPlan(List.of(new QueryPlan.View(TABLES.table("orders"), new Node.Union(summaries))), null, 1);

        // These checks read no column.
        assertThat(ChecksQuery.inputsIn(plan, List.of("of_orders", "of_stores")))
                .isEqualTo(Map.of(
                        "check of_orders", List.of(TABLES.table("orders").withColumns(List.of())),
                        "check of_stores", List.of(TABLES.table("stores").withColumns(List.of()))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT o.id FROM orders o JOIN stores s ON s.id = o.store WHERE cents / customer > 99",
                "SELECT o.id FROM orders o JOIN stores s ON s.id = o.store WHERE fee / customer > 99",
                "SELECT o.id FROM orders o JOIN stores s ON s.id = o.store AND fee / customer > 99",
                "SELECT o.id FROM orders o WHERE EXISTS (SELECT 1 FROM stores s WHERE s.id = o.store AND fee / customer > 99)",
                "SELECT o.id FROM orders o LEFT JOIN stores s ON s.id = o.store AND fee / customer > 99 WHERE fee IS NOT NULL OR cents > 9",
                "SELECT store FROM orders o JOIN stores s ON s.id = o.store GROUP BY store HAVING sum(fee / customer) > 99",
                "SELECT store FROM orders o JOIN stores s ON s.id = o.store GROUP BY store HAVING sum(fee) / sum(customer) > 99",
                "SELECT id FROM stores WHERE id NOT IN (SELECT 1 + 0 / customer FROM orders) AND id > 1",
                "SELECT * FROM (SELECT o.id, rank() OVER (ORDER BY fee / customer) AS n FROM orders o, stores) r WHERE n > 1"
            })
    void a_row_on_which_a_check_fails_is_a_row_of_that_check_until_it_is_corrected(String check) {
        start(check);
        assertThat(putOrder(1, 5)).containsExactlyInAnyOrder("ratio 0", "refund 0");

        assertThat(putOrder(0, -5))
                .contains("refund 1", "refund id=7")
                .anyMatch(row -> row.matches("ratio [12]")) // NOT IN computes its subquery twice.
                .anyMatch(row -> row.matches("ratio .*=0.*: .*division by zero.*"));

        assertThat(putOrder(2, 5)).containsExactlyInAnyOrder("ratio 0", "refund 0");
    }
}
