package dev.millrace.sql.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.OrderedQuery;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.Rank;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class CalcitePlannerTest {

    private static final Tables TABLES = new Tables()
            .with("shop.orders", "id int, customer int, amount int, currency text, placed timestamptz", true, "id")
            .with("rates", "currency text, since timestamptz, rate numeric", true, "currency", "since")
            .with("shop.customers", "id int, country text", true, "id")
            .with("order_lines", "order_id int, item text, count int", true)
            .with(
                    "tickets",
                    "id int, level foreign enum, host foreign inet, details json, opened date, closed date",
                    true,
                    "id")
            .with("staff", "id int, boss int, name text", true, "id")
            .with("clicks", "page text, ts timestamptz", false);

    @Test
    void the_queries_of_the_manual_have_the_keys_that_it_names() throws IOException {
        String manual = Files.readString(Path.of("../../docs/sql/queries.md"));

        assertThat(Pattern.compile("(?s)```sql\n(.*?)```")
                        .matcher(manual)
                        .results()
                        .map(block -> TABLES.plan(block.group(1))
                                .views()
                                .get(0)
                                .result()
                                .key()))
                .containsExactly(
                        List.of("country"),
                        List.of("id"),
                        List.of("id"),
                        List.of("id"),
                        List.of("page"),
                        List.of("id"),
                        List.of("id"),
                        List.of(),
                        List.of("window_start", "page"));
    }

    @Test
    void qualify_keeps_the_best_row_of_each_group_as_its_key() {
        QueryPlan plan = TABLES.plan(
                "SELECT customer, amount FROM orders QUALIFY row_number() OVER (PARTITION BY customer ORDER BY amount DESC) = 1");
        try (var query = new QueryDriver(plan)) {
            for (long id = 1; id <= 3; id++) {
                query.put("shop.orders", id, Map.of("customer", 7L, "amount", 10 * id));
            }
            query.commit();
            query.delete("shop.orders", 3L);
            query.commit();

            assertThat(plan.views().get(0).result().key()).containsExactly("customer");
            assertThat(query.rows(Tables.RESULT)).containsExactly(List.of(7L, 20L));
        }
    }

    @Test
    void a_type_that_arrives_as_text_is_selected_grouped_and_joined() {
        QueryPlan plan = TABLES.plan("""
                SELECT DISTINCT ON (a.level) a.level, a.host, count(*) FROM tickets a JOIN tickets b USING (host)
                WHERE a.level <> 'low' AND a.level::text > 'a' GROUP BY 1, 2 ORDER BY a.level, count(*) DESC""");

        assertThat(plan.views().get(0).result().columns())
                .extracting(column -> column.type().foreign())
                .containsExactly("enum", "inet", null);
    }

    @Test
    void the_key_of_a_table_determines_its_documents() {
        try (var query = new QueryDriver(
                TABLES.plan("SELECT t.id, details ->> 'a', count(*) FROM tickets t, clicks GROUP BY t.id"))) {
            query.put("tickets", 1L, Map.of("id", 1L, "details", "{\"a\": 1}"));
            query.put("clicks", 1L, Map.of());
            query.put("clicks", 2L, Map.of());
            query.put("tickets", 1L, Map.of("id", 1L, "details", "{\"a\": 7}"));
            query.commit();

            assertThat(query.rows(Tables.RESULT)).containsExactly(List.of(1L, "7", 2L));
        }
    }

    @Test
    void a_shown_query_has_the_values_of_its_order_behind_its_columns() {
        OrderedQuery shown = new CalcitePlanner().planOrdered("SELECT id FROM orders ORDER BY amount DESC, 1", TABLES);

        assertThat(shown.shownColumns()).isOne();
        assertThat(shown.query().root().columns()).extracting(Column::name).containsExactly("id", "order", "order_2");
        assertThat(shown.order()).containsExactly(new Rank.Order(1, true, true), new Rank.Order(2, false, false));
    }

    @Test
    void a_no_break_space_is_a_blank_outside_of_quotes() {
        assertThat(TABLES.plan("SELECT\u00a0id\u202fFROM orders")).isEqualTo(TABLES.plan("SELECT id FROM orders"));
        assertThat(TABLES.plan("SELECT 'a\u00a0b' FROM orders")).isNotEqualTo(TABLES.plan("SELECT 'a b' FROM orders"));
    }

    @Test
    void a_document_keeps_the_key_that_it_is_grouped_by() {
        QueryPlan plan = TABLES.plan("SELECT o.id, jsonb_build_object('who', o.customer, 'lines', jsonb_agg(l.item)) "
                + "FROM orders o LEFT JOIN order_lines l ON l.order_id = o.id GROUP BY o.id");
        assertThat(plan.views().get(0).result().key()).containsExactly("id");
    }
}
