package dev.millrace.sql.planner;

import static dev.millrace.sql.planner.RandomTables.FEW_ROWS;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.millrace.sql.expression.TextForms;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.Recursion;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.plan.Table;
import dev.millrace.testing.Sample;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("long")
class RandomQueriesTest {

    private static final int COMMITS = 8;

    private static Postgres postgres;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        postgres = new Postgres(folder);
        postgres.peer.execute(RandomTables.creation());
        postgres.peer.execute(
                "CREATE FUNCTION public.now() RETURNS timestamptz STABLE LANGUAGE sql AS $$ SELECT current_setting('test.now')::timestamptz $$;"
                        + "SET search_path = public, pg_catalog; SET timezone = 'UTC'");
    }

    @AfterAll
    static void stop() throws Exception {
        if (postgres != null) {
            postgres.close();
        }
    }

    static IntStream seeds() {
        int first = Integer.getInteger("millrace.sql.seed", 0);
        return IntStream.range(first, first + Integer.getInteger("millrace.sql.seeds", Sample.isWhole() ? 5_000 : 80));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void views_equal_those_of_postgres_after_each_commit(int seed) throws SQLException {
        // The first numbers of neighbouring seeds are alike.
        var random = new Random(new SplittableRandom(seed).nextLong());
        var queries = new RandomQueries(random);
        String views = IntStream.range(0, 1 + random.nextInt(2))
                .mapToObj(at -> "CREATE VIEW v" + at + " AS " + queries.view("v" + at) + ";\n")
                .collect(joining());
        check(views, random.nextBoolean() ? 1 : 3, FEW_ROWS, random, "seed " + seed);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void so_do_frames_in_partitions_of_several_pages(int seed) throws SQLException {
        var random = new Random(new SplittableRandom(seed).nextLong());
        var queries = new RandomQueries(random);
        String views = IntStream.range(0, 4)
                .mapToObj(at -> "CREATE VIEW v" + at + " AS " + queries.framedTable() + ";\n")
                .collect(joining());
        check(views, 1 + random.nextInt(2), 80, random, "seed " + seed);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void so_do_recursions(int seed) throws SQLException {
        var random = new Random(new SplittableRandom(seed).nextLong());
        String view = "CREATE VIEW v AS WITH RECURSIVE r (c0, c1) AS (" + new RandomQueries(random).recursion("r")
                + ") TABLE r;\n";
        check(view, 1 + random.nextInt(3), FEW_ROWS, random, "seed " + seed);
    }

    static Stream<String> forms() throws IOException {
        return Postgres.cases("queries.txt");
    }

    @ParameterizedTest
    @MethodSource("forms")
    void so_do_the_rarer_forms(String sql) throws SQLException {
        for (int partitions = 1; partitions <= 2; partitions++) {
            check(
                    "CREATE VIEW v AS " + sql + ";\n",
                    partitions,
                    FEW_ROWS,
                    new Random(partitions),
                    partitions + " partitions");
        }
    }

    private static void check(String views, int partitions, int rowsMax, Random random, String name)
            throws SQLException {
        var tables = new RandomTables(random, rowsMax);
        postgres.peer.execute("BEGIN");
        try {
            postgres.peer.execute(views);
            compare(RandomTables.TABLES.plan(views, null, partitions), tables, random);
        } catch (RuntimeException | AssertionError | SQLException e) {
            assumeFalse(
                    e instanceof SqlException && e.getMessage().startsWith("the query is too large"),
                    name + " exceeds the limit of operators");
            throw new AssertionError(name + ": " + e.getMessage() + "\n" + views + tables.asSql(), e);
        } finally {
            postgres.peer.execute("ROLLBACK");
        }
    }

    private static void compare(QueryPlan plan, RandomTables tables, Random random) throws SQLException {
        try (var query = new QueryDriver(plan, Map.of(), 1 + random.nextInt(2))) {
            Instant now = Instant.EPOCH;
            for (int commit = 0; commit < COMMITS; commit++) {
                Instant later = commit == 0
                        ? Instant.parse("2024-02-27T00:00:00Z")
                        : now.plus(Duration.ofHours(12L * random.nextInt(4)));
                query.driver.advanceWallClockTime(Duration.between(now, later));
                now = later;
                postgres.peer.execute("SET test.now = '" + now + "'");
                for (int changes = commit == 1 ? 5 * tables.rowsMax : random.nextInt(12); changes > 0; changes--) {
                    tables.change(query);
                    switch (random.nextInt(40)) {
                        case 0 -> query.crash();
                        case 1 -> query.rebalance();
                        default -> {}
                    }
                }
                query.commit();
                if (plan.nodes().stream().anyMatch(Recursion.class::isInstance)) {
                    query.endInput(); // A loop with an aggregate takes a commit for each level.
                }
                postgres.peer.execute(tables.asSql());
                for (QueryPlan.View view : plan.views()) {
                    assertEqual(view.result(), query.rows(view.result().name()));
                }
            }
            // Fails for a row that is still held as bad.
            query.endInput();
        }
    }

    private static void assertEqual(Table view, List<List<Object>> rows) throws SQLException {
        IntFunction<SqlType> type = at -> view.columns().get(at).type();
        List<List<String>> own = rows.stream()
                .map(row -> IntStream.range(0, row.size())
                        .mapToObj(at -> row.get(at) == null ? null : text(row.get(at), type.apply(at)))
                        .toList())
                .toList();
        assertThat(sorted(own)).as(view.name()).isEqualTo(sorted(postgres.peer.rows("TABLE " + view.name())));
    }

    private static String text(Object value, SqlType type) {
        if (value instanceof BigDecimal number && type.scale() != SqlType.ANY_SCALE) {
            assertThat(number).hasScaleOf(type.scale());
            assertThat(type.precision() == 0 || number.precision() <= type.precision())
                    .as("%s fits %s", number, type)
                    .isTrue();
        }
        return TextForms.write(value, type);
    }

    /** Either database may show any of several equal numbers, such as 1.0 and 1.00, or 0 and -0. */
    private static List<String> sorted(List<List<String>> rows) {
        return rows.stream()
                .map(row -> row.stream()
                        .map(text -> text != null && text.matches("-?\\d+\\.\\d+|-0")
                                ? new BigDecimal(text).stripTrailingZeros().toPlainString()
                                : text)
                        .toList()
                        .toString())
                .sorted()
                .toList();
    }
}
