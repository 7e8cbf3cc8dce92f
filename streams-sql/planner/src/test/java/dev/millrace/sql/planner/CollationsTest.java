package dev.millrace.sql.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.sql.expression.Collations;
import dev.millrace.sql.expression.InexactCollations;
import dev.millrace.sql.plan.PlanJson;
import dev.millrace.sql.plan.QueryPlan;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CollationsTest {

    private static final Tables TABLES = new Tables()
            .with(
                    "people",
                    "id int, name text COLLATE default: en_US.UTF-8, nick text COLLATE en-x-icu: en-x-icu",
                    true,
                    "id")
            .with(
                    "orders",
                    "id int, city text COLLATE utf8mb4_general_ci, note text COLLATE latin1_swedish_ci",
                    true,
                    "id")
            .with("cities", "city text COLLATE utf8mb4_general_ci, size int", true, "city")
            .with("codes", "city text COLLATE default: en_US.UTF-8, size int", true, "city");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT name, count(DISTINCT nick), any_value(nick) FROM people WHERE name IN ('a', 'b') GROUP BY name",
                "SELECT a.id FROM people a JOIN people b USING (name) WHERE a.name LIKE 'a%' ORDER BY a.name",
                "SELECT array_agg(name), json_agg(nick), max(name COLLATE \"C\") FROM people",
                "SELECT id FROM (SELECT id, rank() OVER (ORDER BY name) FROM people) ranked",
                "SELECT id, city, note, count(*) FROM orders GROUP BY id"
            })
    void a_result_that_does_not_depend_on_a_collation_has_no_keys_and_no_warning(String sql) {
        QueryPlan plan = TABLES.plan(sql);

        assertThat(PlanJson.write(plan)).startsWith("{").doesNotContain("icu4j", "comparison_key", "key_and_value");
        assertThat(InexactCollations.warnings(plan)).isEmpty();
    }

    @Test
    void a_plan_names_the_version_of_its_library() {
        QueryPlan plan = TABLES.plan("SELECT max(nick) FROM people");

        assertThat(PlanJson.write(plan)).contains("icu4j 79.1 en");
        assertThat(InexactCollations.warnings(plan)).isEmpty();
    }

    @Test
    void one_warning_names_the_views_that_depend_on_a_collation_and_not_their_readers() {
        QueryPlan plan = TABLES.plan("""
                CREATE VIEW ends AS SELECT min(name) AS first, max(name) AS last FROM people;
                CREATE VIEW reader AS SELECT first FROM ends;
                CREATE VIEW early AS SELECT id FROM people WHERE lower(name) < 'm'""");

        assertThat(InexactCollations.warnings(plan))
                .containsExactly(
                        "the result for name in view ends, lower(name) in view early may differ from the database's, since"
                                + " the collation en_US.UTF-8 is followed only approximately; choose the rule yourself, as with"
                                + " COLLATE \"C\" or COLLATE \"en-US-x-icu\" behind the value");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            SELECT DISTINCT note FROM orders | latin1_swedish_ci is not followed;
            SELECT id FROM orders WHERE city LIKE 'b%' | utf8mb4_general_ci is not followed by like;
            SELECT id FROM orders WHERE city = 'b' | utf8mb4_general_ci is followed only approximately;
            WITH RECURSIVE r AS (SELECT city FROM orders UNION SELECT city FROM r) SELECT * FROM r | is not followed by UNION
            """)
    void a_warning_tells_how_far_a_collation_is_followed(String sql, String warning) {
        assertThat(InexactCollations.warnings(TABLES.plan(sql)))
                .singleElement()
                .asString()
                .contains(warning);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SELECT city, count(*) FROM orders GROUP BY city | city
            SELECT upper(city) AS name, count(*) FROM orders GROUP BY 1 | name
            SELECT DISTINCT ON (city) city, id FROM orders ORDER BY city, id | city
            SELECT id, size FROM orders JOIN cities USING (city) | id
            SELECT id, n FROM orders JOIN (SELECT city, count(*) AS n FROM orders GROUP BY city) g USING (city) | id
            SELECT id, size FROM orders JOIN codes USING (city) |
            """)
    void a_result_keeps_its_key_where_that_is_unique_under_the_collation(String sql, String key) {
        assertThat(TABLES.plan(sql).views().getFirst().result().key())
                .isEqualTo(key == null ? List.of() : List.of(key));
    }

    @Test
    void a_group_shows_a_spelling_that_one_of_its_rows_has() {
        try (var query = new QueryDriver(TABLES.plan("SELECT city, count(*) FROM orders GROUP BY city"))) {
            query.put("orders", 1L, Map.of("id", 1L, "city", "köln "));
            query.put("orders", 2L, Map.of("id", 2L, "city", "KOLN"));
            query.commit();
            assertThat(query.rows(Tables.RESULT)).containsExactly(List.of("KOLN", 2L));

            query.delete("orders", 2L);
            query.commit();
            assertThat(query.rows(Tables.RESULT)).containsExactly(List.of("köln ", 1L));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            default: en-x-icu | default: en-x-icu | true  |
            default: C        | default: C.UTF-8  | false |
            default: C        | default: en-x-icu | false | the collation C or en-x-icu is not followed
            """)
    void text_from_no_column_has_the_default_of_the_databases(
            String one, String other, boolean usesIcu, String warning) {
        QueryPlan plan = new Tables()
                .withDefaults(one, other)
                .with("documents", "id int, body jsonb", true, "id")
                .plan("SELECT min(body ->> 'name') FROM documents");

        assertThat(PlanJson.write(plan).contains("icu4j")).isEqualTo(usesIcu);
        assertThat(InexactCollations.warnings(plan))
                .hasSize(warning == null ? 0 : 1)
                .allMatch(line -> line.contains(warning));
    }

    @Test
    void text_of_a_file_gets_no_default_from_a_literal() {
        QueryPlan plan = new Tables()
                .withDefaults("default: en-x-icu")
                .with("file", "name text", false)
                .plan("SELECT max(name || '!') FROM file WHERE name < 'm'");

        assertThat(PlanJson.write(plan)).doesNotContain("icu4j");
    }

    @Test
    void a_stored_plan_tells_its_default() {
        QueryPlan plan = new Tables()
                .withDefaults("default: en-x-icu")
                .with("ids", "id int", false)
                .plan("SELECT 'a' AS a, 'b' AS b FROM ids");

        assertThat(Collations.defaultsIn(PlanJson.write(plan))).containsExactly("default: en-x-icu");
    }

    @Test
    void a_name_in_the_language_of_the_database_gets_a_warning() {
        QueryPlan plan = new Tables()
                .with("days", "d date", false)
                .plan("SELECT to_char(d, 'TMMonth') AS a, to_char(d, '\"TMDay\" TMDD') AS b FROM days");

        assertThat(InexactCollations.warnings(plan))
                .singleElement()
                .asString()
                .contains("TMMonth", "English", "lc_time")
                .doesNotContain("TMDD");
    }

    @Test
    void a_plan_without_collations_still_reads_a_table_with_them() {
        QueryPlan former =
                new Tables().with("people", "id int, name text", true, "id").plan("SELECT max(name) FROM people");

        assertThat(former.reads(List.of(TABLES.table("people")))).isTrue();
    }
}
