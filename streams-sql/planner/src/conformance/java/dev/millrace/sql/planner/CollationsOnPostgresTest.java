package dev.millrace.sql.planner;

import dev.millrace.sql.plan.QueryPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the queries of {@code collations.txt} on a table that changes at random, in a database whose default collation is ICU's. */
@Tag("long")
class CollationsOnPostgresTest {

    private static final List<String> TEXTS = List.of(
            "Berlin",
            "berlin",
            "BERLIN",
            "Oslo",
            "oslo",
            "adams",
            "de Vries",
            "de-Vries",
            "Émile",
            "Zhang",
            "_1",
            "10",
            "");

    private static final Tables TABLES =
            new Tables().with("people", """
                    id int, name text COLLATE default: en-US-x-icu, code text COLLATE C: C,
                    city text COLLATE caseless: und-u-ks-level2-x-icu nondeterministic""", true, "id").withDefaults("default: en-US-x-icu");

    private static Postgres postgres;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        postgres = new Postgres(folder, "--locale-provider=icu", "--icu-locale=en-US");
        postgres.peer.execute("""
                CREATE COLLATION caseless (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
                CREATE TABLE people (id int PRIMARY KEY, name text, code text COLLATE "C", city text COLLATE caseless)""");
    }

    @AfterAll
    static void stop() throws Exception {
        if (postgres != null) {
            postgres.close();
        }
    }

    static Stream<String> queries() throws IOException {
        return Postgres.cases("collations.txt");
    }

    @ParameterizedTest
    @MethodSource("queries")
    void a_query_has_the_rows_of_postgres(String sql) throws SQLException {
        QueryPlan plan = TABLES.plan(sql);

        postgres.peer.execute("BEGIN");
        try (var query = new QueryDriver(plan)) {
            postgres.peer.execute(sql.startsWith("CREATE") ? sql : "CREATE VIEW result AS " + sql);
            var random = new Random(1);
            for (int step = 0; step < 12; step++) {
                for (int change = 0; change < 5; change++) {
                    replaceRow(query, random);
                }
                query.commit();
                new Oracle(postgres)
                        .assertEqual(plan.views().getLast().result(), query.rows(Tables.RESULT), "TABLE result");
            }
        } finally {
            postgres.peer.execute("ROLLBACK");
        }
    }

    private static void replaceRow(QueryDriver query, Random random) throws SQLException {
        long id = 1 + random.nextInt(8);
        Map<String, Object> row = new HashMap<>(Map.of("id", id));
        var values = new StringBuilder().append(id);
        for (String column : List.of("name", "code", "city")) {
            String text = random.nextInt(10) == 0 ? null : TEXTS.get(random.nextInt(TEXTS.size()));
            row.put(column, text);
            values.append(", ").append(Peer.literal(text));
        }
        query.put("people", id, row);
        postgres.peer.execute("DELETE FROM people WHERE id = " + id + "; INSERT INTO people VALUES (" + values + ")");
    }
}
