package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.connector.jdbc.PostgresServer;
import dev.millrace.examples.CatalogWorkload.Table;
import dev.millrace.testing.Sample;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.awaitility.core.ConditionFactory;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.statement.StatementException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs a {@link CatalogWorkload} against PostgreSQL and MariaDB, and kills their mirrors. The properties {@code millrace.workload.seed} and
 * {@code millrace.workload.rounds} choose another run. A failure keeps its folder, with the logs and the statements.
 */
@Tag("long")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class ChangingTablesIT {

    private static final int ROUNDS = Integer.getInteger("millrace.workload.rounds", Sample.isWhole() ? 12 : 4);
    private static final int ROUNDS_PER_KILL = 4;
    private static final int STEPS_PER_ROUND = 5;

    private static final String PIPELINE = """
        name: replica
        sources:
          logged: {url: "%1$s", mirror: true, follow: true, every: 1s}
          compared: {url: "%1$s", mirror: true, follow: true, every: 1s, config: {mirror.log: false}}
          maria: {url: "%2$s", mirror: true, follow: true, every: 1s}
        sinks:
          a: {from: logged, url: "%3$s"}
          b: {from: compared, url: "%4$s"}
          c: {from: maria, url: "%5$s"}
        """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    /** The table that each table's rows were first found in, in the target without schemas. */
    private final Map<Table, String> flatNames = new HashMap<>();

    private PipelineNodes nodes;

    static LongStream seeds() {
        long first = Long.getLong("millrace.workload.seed", 1);
        return LongStream.range(first, first + (Sample.isWhole() ? 5 : 1));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void each_target_table_equals_its_source_table(long seed) throws IOException {
        String withSchemas = PostgresServer.newDatabase();
        String flat = "jdbc:sqlite:" + folder.resolve("flat.db");
        String ofMariaDb = PostgresServer.newDatabase();
        try (var terminal = new Terminal(folder);
                var journal = new PrintStream(folder.resolve("statements.log").toFile(), StandardCharsets.UTF_8);
                var postgres = new PostgresSource(terminal, PostgresSource.RELEASE_18);
                var mariaDb = BinlogSource.mariaDb(terminal);
                Handle postgresSession = Jdbi.open(postgres.url());
                Handle mariaDbSession = Jdbi.open(mariaDb.url())) {
            var random = new Random(seed);
            var inPostgres = new CatalogWorkload(
                    postgresSession, "public", random, sql -> journal.println(LocalTime.now() + " PostgreSQL: " + sql));
            var inMariaDb = new CatalogWorkload(
                    mariaDbSession, "shop", random, sql -> journal.println(LocalTime.now() + " MariaDB: " + sql));
            Runnable awaitTargets = () -> {
                for (Table table : inPostgres.tables()) {
                    awaitEqual(postgres.url(), table, withSchemas, table::toString);
                    flatNames.put(table, awaitEqual(postgres.url(), table, flat, () -> flatName(flat, table)));
                }
                // A mirror of MariaDB reads the database of its URL.
                inMariaDb.tables().stream()
                        .filter(table -> table.schema().equals("shop"))
                        .forEach(table -> awaitEqual(mariaDb.url(), table, ofMariaDb, table::name));
            };
            Files.writeString(
                    folder.resolve("replica.yaml"),
                    PIPELINE.formatted(postgres.url(), mariaDb.url(), withSchemas, flat, ofMariaDb));
            nodes = new PipelineNodes(terminal, "replica.yaml", 1);
            awaitTargets.run();
            for (int round = 0; round < ROUNDS; round++) {
                int killAt = round % ROUNDS_PER_KILL == 1 ? random.nextInt(STEPS_PER_ROUND) : -1;
                for (int step = 0; step < STEPS_PER_ROUND; step++) {
                    inPostgres.step();
                    inMariaDb.step();
                    waiting().during(Duration.ofMillis(random.nextInt(400))).untilAsserted(nodes::requireAlive);
                    if (step == killAt) {
                        journal.println(LocalTime.now() + " kill");
                        nodes.kill(0);
                    }
                }
                awaitTargets.run();
            }
            inPostgres.changeRows();
            inMariaDb.changeRows();
            awaitTargets.run();
        }
    }

    private String flatName(String target, Table table) {
        String qualified = table.schema() + "_" + table.name();
        boolean isQualified = !Sql.rows(target, "SELECT 1 FROM sqlite_master WHERE name = '" + qualified + "'")
                .isEmpty();
        return flatNames.getOrDefault(table, isQualified ? qualified : table.name());
    }

    /** Compares the source's columns as text, since a target keeps former columns and wider types. Returns the name of the target's table. */
    private String awaitEqual(String source, Table table, String target, Supplier<String> name) {
        List<Map<String, Object>> expected = rows(source, "*", table.toString());
        String columns = String.join(", ", expected.get(0).keySet());
        waiting()
                .untilAsserted(() -> assertThat(rows(target, columns, name.get()))
                        .as("%s in %s, see %s", table, target, folder)
                        .hasToString(expected.toString()));
        return name.get();
    }

    private static List<Map<String, Object>> rows(String url, String columns, String table) {
        return Sql.rows(url, "SELECT " + columns + " FROM " + table + " ORDER BY id, v");
    }

    /** The target lacks a new table at first. */
    private ConditionFactory waiting() {
        return await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(200))
                .failFast(nodes::requireAlive)
                .ignoreExceptionsInstanceOf(StatementException.class);
    }
}
