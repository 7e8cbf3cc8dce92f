package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.connector.jdbc.PostgresServer;
import dev.millrace.testing.Sample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.statement.StatementException;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a {@link ViewWorkload} through a mirror and three jobs, and kills their processes. A trigger in the target notes each committed
 * state, which PostgreSQL must have after the same transaction. The property {@code millrace.workload.seed} chooses another run.
 */
@Tag("long")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class TrueStatesIT {
    private static final long SEED = Long.getLong("millrace.workload.seed", 1);
    private static final int KILLS = Sample.isWhole() ? 4 : 1;
    private static final int STATES_PER_ROUND = 15;

    private static final String PIPELINE = """
        name: views
        parallelism: %d
        sources:
          shop: {url: "%s", mirror: true, follow: true}
        jobs:
          a: {sql: a.sql}
          b: {sql: b.sql}
          c: {sql: c.sql}
        sinks:
          report: {url: "%s", from: [shop.clock, shop.carts, %s]}
        """;

    private static final String NOTES = """
        CREATE TABLE seen (commit bigint PRIMARY KEY, n int, state text);
        CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
          INSERT INTO seen SELECT txid_current(), n, %s FROM clock WHERE NOT EXISTS (SELECT FROM seen WHERE commit = txid_current());
          RETURN NULL;
        END $$""";

    private static final String TRIGGER =
            "CREATE CONSTRAINT TRIGGER note AFTER INSERT OR UPDATE OR DELETE ON %s INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION note()";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private final List<List<String>> transactions = new ArrayList<>();
    private PipelineNodes nodes;

    @Test
    void from_postgres_with_four_partitions() throws IOException {
        check(false, 4, 1);
    }

    @Test
    void from_mariadb_with_one_partition() throws IOException {
        Assumptions.assumeTrue(Sample.isWhole(), "runs in the profile all");
        check(true, 1, 1);
    }

    @Test
    void on_three_nodes() throws IOException {
        Assumptions.assumeTrue(Sample.isWhole(), "runs in the profile all");
        check(false, 4, 3);
    }

    private void check(boolean isMariaDb, int parallelism, int nodeCount) throws IOException {
        var random = new Random(new SplittableRandom(100 * SEED + parallelism + nodeCount).nextLong());
        var workload = new ViewWorkload(random);
        List<String> tables = Stream.concat(Stream.of("clock", "carts"), workload.views.keySet().stream())
                .toList();
        String state = tables.stream().map(TrueStatesIT::rowsAsText).collect(Collectors.joining(", ", "concat(", ")"));
        String targetUrl = PostgresServer.newDatabase();
        try (var terminal = new Terminal(folder);
                SourceServer server = isMariaDb
                        ? BinlogSource.mariaDb(terminal)
                        : new PostgresSource(terminal, PostgresSource.RELEASE_18);
                Handle source = Jdbi.open(server.url());
                Handle judge = Jdbi.open(PostgresServer.newDatabase());
                Handle target = Jdbi.open(targetUrl)) {
            ViewWorkload.TABLES.forEach(source::execute);
            ViewWorkload.TABLES.forEach(judge::execute);
            for (String job : List.of("a", "b", "c")) {
                Files.writeString(folder.resolve(job + ".sql"), workload.viewsOf(job));
                judge.execute(workload.viewsOf(job));
            }
            Files.writeString(
                    folder.resolve("views.yaml"),
                    PIPELINE.formatted(
                            parallelism, server.url(), targetUrl, String.join(", ", workload.views.keySet())));
            nodes = new PipelineNodes(terminal, "views.yaml", nodeCount);
            String loaded = text(judge, state);
            waiting(200)
                    .ignoreExceptionsInstanceOf(StatementException.class)
                    .until(() -> text(target, state), loaded::equals);
            target.execute(NOTES.formatted(state));
            tables.forEach(table -> target.execute(TRIGGER.formatted(table)));

            trade(workload, source, target);
            for (int kill = 0; kill < KILLS; kill++) {
                nodes.kill(random);
                trade(workload, source, target);
            }
            runUnderTraffic("reload views --yes", workload, source);
            assertThat(runUnderTraffic("verify views", workload, source).lines())
                    .filteredOn(line -> line.endsWith("no difference from its query"))
                    .hasSize(3);
            waiting(100).until(() -> text(target, "n FROM clock"), Integer.toString(transactions.size())::equals);

            requireTrue(
                    target.select("SELECT n, state FROM seen ORDER BY commit")
                            .mapToMap()
                            .list(),
                    judge,
                    state);
        }
    }

    private static String rowsAsText(String table) {
        String columns = Map.of("clock", "n", "carts", "id, client, total").getOrDefault(table, "k, v");
        return "' %1$s: ', (SELECT array_agg(ROW(%2$s) ORDER BY %2$s) FROM %1$s)".formatted(table, columns);
    }

    /** Runs transactions without a rest until the target has had further states. */
    private void trade(ViewWorkload workload, Handle source, Handle target) {
        long wanted = Long.parseLong(text(target, "count(*) FROM seen")) + STATES_PER_ROUND;
        waiting(10).until(() -> {
            transact(workload, source);
            return Long.parseLong(text(target, "count(*) FROM seen")) >= wanted;
        });
    }

    private String runUnderTraffic(String command, ViewWorkload workload, Handle source) {
        var output = CompletableFuture.supplyAsync(() -> InProcess.run(0, command + nodes.url(0)));
        waiting(50).until(() -> {
            transact(workload, source);
            return output.isDone();
        });
        return output.join();
    }

    private void transact(ViewWorkload workload, Handle source) {
        List<String> statements = workload.nextTransaction();
        source.useTransaction(open -> statements.forEach(open::execute));
        transactions.add(statements);
    }

    private void requireTrue(List<Map<String, Object>> seen, Handle judge, String state) {
        assertThat(seen.stream().map(noted -> (Integer) noted.get("n"))).isSorted();
        int done = 0;
        for (Map<String, Object> noted : seen) {
            for (; done < (Integer) noted.get("n"); done++) {
                judge.execute(String.join(";", transactions.get(done)));
            }
            assertThat(noted.get("state")).as("seed %d, see %s", SEED, folder).isEqualTo(text(judge, state));
        }
    }

    private static String text(Handle database, String selected) {
        return database.select("SELECT " + selected).mapTo(String.class).one();
    }

    private ConditionFactory waiting(long pauseMs) {
        return await().atMost(Duration.ofMinutes(3))
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(pauseMs))
                .failFast(nodes::requireAlive);
    }
}
