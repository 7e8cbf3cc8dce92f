package dev.millrace.connector.jdbc.definition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.jdbc.h2.H2Dialect;
import dev.millrace.connector.jdbc.mysql.MySqlDialect;
import dev.millrace.connector.jdbc.postgres.PostgresDialect;
import dev.millrace.connector.jdbc.sqlite.SqliteDialect;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FragmentsTest {

    private static final Fragments POSTGRES = new PostgresDialect().engine().fragments();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'it''s; -- no comment'::text",
                "now()",
                "MATCH FULL ON DELETE SET NULL (a) DEFERRABLE",
                "(ARRAY['a'::character varying(3), 'b'])::text[]",
                "CHECK (((total)::numeric > (0)::numeric) AND (\"select\" ~ '^\\d+$'))",
                "USING btree (lower(name) DESC NULLS LAST) WHERE (id > 0)",
                "'new'::sales.stage"
            })
    void takes_what_only_computes(String sql) {
        assertThat(POSTGRES.isHarmless(sql)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1); DROP TABLE orders; --",
                "1) + (2",
                "1, DROP COLUMN total",
                "1 -- the rest",
                "1 /* the rest",
                "twice(1)",
                "\"twice\"(1)",
                "other.lower('a')",
                "('a'::text).twice",
                "(SELECT secret FROM users)",
                "(TABLE users)",
                "$$ ' $$",
                "E'\\' ' || 'a",
                "'open",
                "`a`",
                "a] , [b"
            })
    void refuses_what_leaves_its_clause_or_calls_other_code(String sql) {
        assertThat(POSTGRES.isHarmless(sql)).isFalse();
    }

    @Test
    void reads_the_quotes_of_each_engine() {
        assertThat(new SqliteDialect().engine().fragments().isHarmless("[']); DROP TABLE orders; --']"))
                .isFalse();
        assertThat(new MySqlDialect().engine().fragments().isHarmless("1 # the rest"))
                .isFalse();
        assertThat(new H2Dialect().engine().fragments().isHarmless("1 // the rest"))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "timestamp(3) with time zone[] | true",
                "extensions.vector(3) | true",
                "\"a, b\" | true",
                "int, extra int | false",
                "int DEFAULT twice(1) | false",
                "int REFERENCES users | false",
                "int) AS (SELECT 1 | false"
            })
    void a_type_is_no_more_than_a_type(String sql, boolean isType) {
        assertThat(POSTGRES.isType(sql)).isEqualTo(isType);
    }
}
