package dev.millrace.sql.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.testing.Sample;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs queries in the other spellings that PostgreSQL takes and prints. */
@Tag("long")
class SpellingsTest {

    private static Postgres postgres;
    private static Oracle oracle;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        postgres = new Postgres(folder);
        oracle = Oracle.on(postgres);
    }

    @AfterAll
    static void stop() throws Exception {
        if (postgres != null) {
            postgres.close();
        }
    }

    static Stream<String> spellings() throws IOException {
        return Postgres.cases("spellings.txt");
    }

    @ParameterizedTest
    @MethodSource("spellings")
    void a_query_has_the_rows_of_postgres(String sql) throws SQLException {
        compare(sql);
    }

    static Stream<String> views() throws IOException {
        Stream<String> drawn = IntStream.range(
                        0, Integer.getInteger("millrace.sql.seeds", Sample.isWhole() ? 1_000 : 20))
                .mapToObj(seed -> new RandomQueries(new Random(new SplittableRandom(seed).nextLong())).view("v"));
        return Stream.of(spellings(), Postgres.cases("queries.txt"), drawn).flatMap(views -> views);
    }

    @ParameterizedTest
    @MethodSource("views")
    void so_has_a_view_as_psql_and_pg_dump_print_it(String sql) throws SQLException {
        assumeFalse(
                catchThrowable(() -> RandomTables.TABLES.plan(sql)) instanceof SqlException e
                        && e.getMessage().startsWith("the query is too large"),
                "the query as it was drawn exceeds the limit of operators");
        for (String printed : postgres.printed(sql)) {
            compare(printed.replace("public.now()", "now()")); // The oracle's own clock.
        }
    }

    @Test
    void a_printed_join_on_values_that_are_not_distinct_keeps_its_key() throws SQLException {
        String sql = "SELECT a.id FROM events a JOIN paired b ON a.id IS NOT DISTINCT FROM b.id";

        assertThat(postgres.printed(sql))
                .map(printed -> RandomTables.TABLES.plan(printed).views().get(0).root())
                .containsOnly(RandomTables.TABLES.plan(sql).views().get(0).root());
    }

    private static void compare(String sql) throws SQLException {
        var tables = new RandomTables(new Random(1));
        QueryPlan plan = RandomTables.TABLES.plan(sql);

        try (var query = new QueryDriver(plan)) {
            for (int change = 0; change < 60; change++) {
                tables.change(query);
            }
            oracle.advance(query, Instant.EPOCH, Instant.parse("2024-03-01T00:00:00Z"));
            oracle.commit(query, plan, tables);
            oracle.assertEqual(plan.views().get(0).result(), query.rows(Tables.RESULT), sql);
        }
    }
}
