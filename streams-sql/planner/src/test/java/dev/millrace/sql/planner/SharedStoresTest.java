package dev.millrace.sql.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.PlanJson;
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
            .with("visits", "id bigint, customer int, page text", true, "id")
            .with("clicks", "customer int", false);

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
        assertThat(plan.tablesAsWritten().getFirst().columns()).hasSize(5);
        assertThat(plan.nodes()).noneMatch(Timed.class::isInstance);
        try (var query = new QueryDriver(plan)) {
            query.put("orders", 1L, Map.of("id", 1L, "customer", 7L, "cents", 0L));
            query.endInput();

            assertThat(query.rows("totals")).containsExactly(List.of(7L, 0L));
        }
    }

    @Test
    void the_written_columns_keep_the_order_of_their_table_for_a_star() {
        QueryPlan plan =
                TABLES.plan("CREATE VIEW a AS SELECT id, note FROM orders; CREATE VIEW b AS SELECT * FROM orders");

        assertThat(plan.tablesAsWritten().getFirst().columns())
                .extracting(Column::name)
                .containsExactly("id", "customer", "cents", "note", "placed");
    }

    @Test
    void each_view_still_knows_its_own_columns_of_a_table() {
        QueryPlan plan = TABLES.plan(
                "CREATE VIEW a AS SELECT id, note FROM orders; CREATE VIEW b AS SELECT id, cents FROM orders");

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

    private static String totals(int count) {
        return IntStream.range(0, count).mapToObj(at -> """
                        CREATE VIEW v%d AS SELECT c.country, count(*) FILTER (WHERE o.cents > %1$d)
                        FROM orders o JOIN customers c ON c.id = o.customer GROUP BY c.country;""".formatted(at)).collect(Collectors.joining());
    }

    @Test
    void a_single_aggregate_goes_before_its_join_which_then_stores_nothing() {
        assertThat(stores(TABLES.plan(totals(1))))
                .containsExactlyInAnyOrder("table-1", "table-2", "groups-1", "groups-2");
    }

    @Test
    void a_join_finds_groups_by_their_first_column_also_while_their_removal_is_pending() {
        QueryPlan plan = TABLES.plan("""
                SELECT c.name, v.page, v.visits, v.customer
                FROM customers c JOIN (SELECT customer, page, count(*) AS visits FROM visits GROUP BY 1, 2) v ON v.customer = c.id""");

        assertThat(stores(plan)).containsExactlyInAnyOrder("table-1", "table-2", "groups-1");
        try (var query = new QueryDriver(plan)) {
            query.put("customers", 7L, Map.of("id", 7L, "name", "Ada"));
            query.put("visits", 1L, Map.of("id", 1L, "customer", 7L, "page", "home"));
            query.put("visits", 2L, Map.of("id", 2L, "customer", 7L, "page", "cart"));
            query.put("visits", 3L, Map.of("id", 3L, "customer", 70L, "page", "cart"));
            query.commit();
            query.put("visits", 1L, Map.of("id", 1L, "customer", 7L, "page", "help"));
            query.put("customers", 7L, Map.of("id", 7L, "name", "Grace"));
            query.commit();
            query.crash();
            query.put("customers", 7L, Map.of("id", 7L, "name", "Edith"));
            query.commit();

            assertThat(query.rows(Tables.RESULT))
                    .containsExactlyInAnyOrder(List.of("Edith", "cart", 1L, 7L), List.of("Edith", "help", 1L, 7L));
        }
    }

    @Test
    void keys_of_a_load_that_have_left_the_cache_take_further_rows() {
        QueryPlan plan = TABLES.plan("""
                SELECT o.customer, count(*), max(cents) FROM orders o JOIN visits v ON v.customer = o.customer AND v.id <> o.cents GROUP BY 1""");
        long customers = 1_500;

        try (var query = new QueryDriver(plan)) {
            query.beginLoad();
            for (long id = 0; id < 3 * customers; id++) {
                query.put("visits", id, Map.of("id", id, "customer", id % customers));
                query.put("orders", id, Map.of("id", id, "customer", id % customers, "cents", -1 - id / customers));
            }
            query.commit();
            query.crash();
            query.endLoad();

            assertThat(query.rows(Tables.RESULT))
                    .hasSize((int) customers)
                    .allMatch(row -> row.subList(1, 3).equals(List.of(9L, -1L)));
        }
    }

    @Test
    void an_aggregate_goes_before_an_outer_join_and_still_counts_a_row_without_a_partner() {
        QueryPlan plan = TABLES.plan("""
                SELECT c.country, count(*) AS lines, count(o.id) AS orders, sum(o.cents::numeric * 2) AS cents
                FROM customers c LEFT JOIN orders o ON o.customer = c.id GROUP BY c.country""");

        assertThat(stores(plan)).containsExactlyInAnyOrder("table-1", "table-2", "groups-1", "groups-2");
        try (var query = new QueryDriver(plan)) {
            query.put("customers", 7L, Map.of("id", 7L, "country", "no"));
            query.put("customers", 8L, Map.of("id", 8L, "country", "no"));
            query.put("customers", 9L, Map.of("id", 9L, "country", "jp"));
            query.put("orders", 1L, Map.of("id", 1L, "customer", 7L, "cents", 5L));
            query.put("orders", 2L, Map.of("id", 2L, "customer", 7L, "cents", 6L));
            query.commit();

            assertThat(query.rows(Tables.RESULT))
                    .map(String::valueOf)
                    .containsExactlyInAnyOrder("[no, 3, 2, 22]", "[jp, 1, 0, null]");
        }
    }

    @Test
    void an_early_aggregate_groups_by_the_month_and_not_by_each_time() {
        QueryPlan plan = TABLES.plan("""
                SELECT c.country, date_trunc('month', o.placed), count(*) FROM orders o JOIN customers c ON c.id = o.customer GROUP BY 1, 2""");

        assertThat(Explanation.of(plan)).containsSubsequence("JOIN", "GROUP BY customer", "date_trunc");
    }

    @Test
    void many_aggregates_share_their_join() {
        QueryPlan plan = TABLES.plan(totals(100));

        assertThat(plan.nodes()).filteredOn(Join.class::isInstance).hasSize(1);
        assertThat(stores(plan)).hasSize(103);
    }

    @Test
    void only_a_join_without_a_key_is_marked_as_expensive() {
        assertThat(Explanation.of(TABLES.plan("SELECT o.id FROM orders o JOIN visits v ON o.note LIKE v.page")))
                .contains("expensive");
        assertThat(Explanation.of(TABLES.plan("SELECT o.id FROM orders o JOIN visits v ON o.note = v.page")))
                .doesNotContain("expensive");
        assertThat(Explanation.of(TABLES.plan("SELECT id FROM orders WHERE cents > (SELECT avg(cents) FROM orders)")))
                .doesNotContain("expensive");
    }

    @Test
    void an_outer_join_takes_no_result_back_in_a_first_load() {
        QueryPlan plan = TABLES.plan("""
                SELECT c.id, 100 / coalesce(o.cents, 0) AS share
                FROM customers c LEFT JOIN (SELECT customer, sum(cents) AS cents FROM orders GROUP BY customer) o ON o.customer = c.id""");
        try (var query = new QueryDriver(plan)) {
            query.beginLoad();
            query.put("customers", 7L, Map.of("id", 7L));
            query.commit();
            query.put("orders", 1L, Map.of("id", 1L, "customer", 7L, "cents", 0L));
            query.commit();

            assertThat(query.hasFailingRows())
                    .as("a row without a sum, or with a sum of 0")
                    .isFalse();
            query.put("orders", 2L, Map.of("id", 2L, "customer", 7L, "cents", 50L));
            query.endLoad();

            assertThat(query.rows(Tables.RESULT)).containsExactly(List.of(7L, 2L));
        }
    }

    @Test
    void a_load_whose_results_take_several_commits_is_right_despite_changes_and_crashes() {
        QueryPlan plan = TABLES.plan("""
                SELECT c.id, o.cents
                FROM customers c LEFT JOIN (SELECT customer, sum(cents) AS cents FROM orders GROUP BY customer) o ON o.customer = c.id""");
        try (var query = new QueryDriver(plan, Map.of("state.memory.max.bytes", 65_536), 1)) {
            query.beginLoad();
            for (long id = 0; id < 300; id++) {
                query.put("customers", id, Map.of("id", id));
                query.put("orders", id, Map.of("id", id, "customer", id / 2, "cents", 1L));
            }
            query.commit();
            long rounds = 0;
            do {
                query.crash();
                query.put(
                        "orders",
                        1000 + rounds,
                        Map.of("id", 1000 + rounds, "customer", rounds * 499 % 300, "cents", 1L));
                query.onLoadRead();
                query.commit();
                rounds++;
            } while (query.hasDeferredWork());
            query.endLoad();

            List<List<Object>> rows = query.rows(Tables.RESULT);
            assertThat(rounds).isGreaterThan(2);
            assertThat(rows).hasSize(300);
            assertThat(rows.stream()
                            .mapToLong(row -> row.get(1) instanceof Long cents ? cents : 0)
                            .sum())
                    .isEqualTo(300 + rounds);
        }
    }

    @Test
    void over_sends_no_result_before_a_first_load_is_read() {
        QueryPlan plan = TABLES.plan("SELECT id, 1 / (lag(id, 1, id) OVER (ORDER BY id) - id) AS step FROM orders");
        try (var query = new QueryDriver(plan)) {
            query.beginLoad();
            query.put("orders", 1L, Map.of("id", 1L));
            query.commit();

            assertThat(query.hasFailingRows()).isFalse();
            query.onLoadRead();
            query.commit();

            assertThat(query.hasFailingRows()).as("the first row divides by 0").isTrue();
        }
    }

    @Test
    void an_event_finds_the_loaded_rows_of_a_view_that_it_looks_up() {
        QueryPlan plan = TABLES.plan("""
                CREATE VIEW step AS SELECT c.id, o.cents FROM customers c LEFT JOIN orders o ON o.customer = c.id;
                CREATE VIEW found AS SELECT s.id FROM clicks k JOIN step FOR SYSTEM_TIME AS OF now() s ON s.id = k.customer""");
        try (var query = new QueryDriver(plan)) {
            query.beginLoad();
            query.put("customers", 7L, Map.of("id", 7L));
            query.commit();
            query.put("clicks", 1L, Map.of("customer", 7L));
            query.commit();
            query.endLoad();

            assertThat(query.rows("found")).containsExactly(List.of(7L));
        }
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

            assertThat(query.rows(Tables.RESULT))
                    .containsExactlyInAnyOrder(List.of(1L, "Ada"), Arrays.asList(2L, null));
        }
    }

    @Test
    void layers_of_views_that_each_read_the_last_one_twice_have_a_small_plan() {
        String views = "CREATE VIEW step0 AS SELECT id, cents FROM orders;"
                + IntStream.range(0, 40)
                        .mapToObj(at -> """
                                CREATE VIEW step%d AS SELECT a.id, greatest(a.cents, b.cents) AS cents
                                FROM step%2$d a JOIN (SELECT id, max(cents) AS cents FROM step%2$d GROUP BY id) b USING (id);""".formatted(at + 1, at))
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
