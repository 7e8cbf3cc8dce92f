package dev.millrace.sql.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.PlanJson;
import dev.millrace.sql.plan.Query;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.Timed;
import dev.millrace.sql.translate.Explanation;
import dev.millrace.sql.translate.QueryPlans;
import dev.millrace.sql.translate.QueryTopology;
import dev.millrace.streams.plan.StoreSpec;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The views of a job are planned as a whole. {@code RandomQueriesTest} compares the results of such plans with PostgreSQL's. */
class SharedStoresTest {

    private static final Tables TABLES = new Tables()
            .with("customers", "id int, name text, country text", true, "id")
            .with("orders", "id bigint, customer int, cents int, note text, placed timestamptz", true, "id")
            .with("visits", "id bigint, customer int, page text", true, "id");

    private static List<String> stores(QueryPlan plan) {
        return QueryTopology.of(plan, QueryDriver.STORED).plan().subTopologies().stream()
                .flatMap(part -> part.nodes().stream())
                .flatMap(node -> node.step().stores().stream())
                .map(StoreSpec::name)
                .toList();
    }

    @Test
    void no_column_is_read_or_computed_that_no_result_needs() {
        QueryPlan plan = TABLES.plan("""
                CREATE VIEW step AS SELECT *, 1 / cents AS share, current_date AS today FROM orders;
                CREATE VIEW totals AS SELECT customer, sum(cents) FROM step GROUP BY customer""");

        assertThat(plan.tables().getFirst().columns()).extracting(Column::name).containsExactly("customer", "cents");
        assertThat(plan.nodes()).noneMatch(Timed.class::isInstance);
        try (var query = new QueryDriver(plan)) {
            query.put("orders", 1L, Map.of("id", 1L, "customer", 7L, "cents", 0L));
            query.endInput();

            assertThat(query.rows("totals")).containsExactly(List.of(7L, 0L));
        }
    }

    @Test
    void each_view_still_knows_its_own_columns_of_a_table() {
        QueryPlan plan = TABLES.plan("CREATE VIEW a AS SELECT id, note FROM orders; CREATE VIEW b AS SELECT id, cents FROM orders");

        assertThat(QueryPlans.tablesOf(plan.views().getLast().root()).getFirst().columns())
                .extracting(Column::name)
                .containsExactly("id", "cents");
    }

    @Test
    void joins_that_differ_only_in_their_columns_are_one() {
        QueryPlan plan = TABLES.plan("""
                CREATE VIEW a AS SELECT o.id, c.name FROM orders o JOIN customers c ON c.id = o.customer;
                CREATE VIEW b AS SELECT c.country, o.cents, o.id FROM orders o JOIN customers c ON c.id = o.customer""");

        assertThat(plan.nodes()).filteredOn(Join.class::isInstance).hasSize(1);
    }

    @Test
    void joins_on_the_same_rows_and_key_share_one_index_and_read_a_table_in_its_own_store() {
        QueryPlan plan = TABLES.plan("""
                CREATE VIEW step AS SELECT id, upper(name) AS name FROM customers WHERE country <> 'xx';
                CREATE VIEW a AS SELECT o.id, c.name FROM orders o JOIN step c ON c.id = o.customer;
                CREATE VIEW b AS SELECT c.id FROM customers c WHERE NOT EXISTS (SELECT FROM orders o WHERE o.customer = c.id)""");

        assertThat(stores(plan)).containsExactly("table-1", "table-2", "index-1");
        assertThat(Explanation.of(plan)).contains("INDEX BY customer  [keeps all rows, once for several joins");
    }

    @Test
    void a_step_that_can_fail_has_no_store_and_reports_a_row_that_stays_bad_after_a_crash() {
        QueryPlan plan = TABLES.plan("SELECT id, 100 / cents AS share FROM orders");

        assertThat(stores(plan)).containsExactly("table-1");
        try (var query = new QueryDriver(plan, Map.of("processing.exception.handler", "log-and-continue"), 1)) {
            query.put("orders", 1L, Map.of("id", 1L, "cents", 0L));
            query.put("orders", 2L, Map.of("id", 2L, "cents", 0L));
            query.commit();
            query.crash();
            query.put("orders", 2L, Map.of("id", 2L, "cents", 50L));
            query.endInput();

            assertThat(query.rows(Tables.RESULT)).containsExactly(List.of(2L, 2L));
            assertThat(query.driver.counters().failed.sum()).isOne();
        }
    }

    @Test
    void a_row_whose_record_key_is_not_its_key_column_finds_its_partners() {
        QueryPlan plan = TABLES.plan("SELECT o.id, c.name FROM orders o LEFT JOIN customers c ON c.id = o.customer");
        try (var query = new QueryDriver(plan)) {
            query.put("customers", 100L, Map.of("id", 7L, "name", "Ada"));
            query.commit();
            query.crash();
            query.put("orders", 1L, Map.of("id", 1L, "customer", 7L));
            query.put("orders", 2L, Map.of("id", 2L, "customer", 100L));
            query.commit();

            assertThat(query.rows(Tables.RESULT)).containsExactlyInAnyOrder(List.of(1L, "Ada"), Arrays.asList(2L, null));
        }
    }

    @Test
    void layers_of_views_that_each_read_the_last_one_twice_have_a_small_plan() {
        String views = "CREATE VIEW step0 AS SELECT id, cents FROM orders;"
                + IntStream.range(0, 40)
                        .mapToObj(at -> """
                                CREATE VIEW step%d AS SELECT a.id, greatest(a.cents, b.cents) AS cents
                                FROM step%2$d a JOIN (SELECT id, max(cents) AS cents FROM step%2$d GROUP BY id) b USING (id);"""
                                .formatted(at + 1, at))
                        .collect(Collectors.joining())
                + "CREATE VIEW top AS TABLE step40";
        QueryPlan plan = TABLES.plan(views);

        assertThat(PlanJson.write(plan).length()).isLessThan(100_000);
        assertThat(Explanation.of(plan).lines().count()).isLessThan(500);
        try (var query = new QueryDriver(plan)) {
            query.put("orders", 1L, Map.of("id", 1L, "cents", 5L));
            query.commit();

            assertThat(query.rows("top")).containsExactly(List.of(1L, 5L));
        }
    }
}
