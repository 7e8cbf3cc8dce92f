package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.connector.jdbc.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.jdbi.v3.core.statement.StatementException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills each operation at a random time on three nodes, and repeats it through another. The targets must then equal the queries that the
 * pipeline stands for. -Dseed draws other times, and -Dmillrace.operations.rounds repeats all. A failure keeps its folder.
 */
@Tag("long")
@Timeout(value = 2, unit = TimeUnit.HOURS)
@EnabledIf("dev.millrace.testing.Sample#isWhole")
class KilledOperationsIT {

    private static final long SEED = Long.getLong("seed", 1);
    private static final int ROUNDS = Integer.getInteger("millrace.operations.rounds", 1);
    private static final int NODES = 3;

    private static final String PIPELINE = """
            name: shop
            sources:
              db: {url: "%s", mirror: true, follow: true, every: 1s}
            jobs:
              sums: {source: Sums.java}
            sinks:
              copy: {url: "%s", from: [db, sums]}
            """;
    private static final String JOB = """
            import dev.millrace.streams.*;
            import dev.millrace.streams.kstream.*;

            public class Sums implements Job {
                record Row(String country, long amount) {}

                public Topology build(JobContext context) {
                    var builder = new StreamsBuilder();
                    builder.table("db.orders", Long.class, Row.class)
                            .filter((key, row) -> row.amount() > %d)
                            .groupBy((key, row) -> KeyValue.pair(row.country(), row))
                            .reduce((sum, row) -> new Row(sum.country(), sum.amount() + row.amount()),
                                    (sum, row) -> new Row(sum.country(), sum.amount() - row.amount()))
                            .toStream()
                            .to("sums");
                    return builder.build();
                }
            }
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private final Random random = new Random(SEED);
    private final String target = PostgresServer.newDatabase();
    private Terminal terminal;
    private PipelineNodes nodes;
    private String source;
    private int amountMin;

    @Test
    void a_repeated_operation_ends_as_an_undisturbed_one() throws Exception {
        try (var commands = new Terminal(folder);
                var server = new PostgresSource(commands, PostgresSource.RELEASE_15)) {
            terminal = commands;
            source = server.url();
            Sql.execute(source, """
                    CREATE TABLE orders (id bigint PRIMARY KEY, country text, amount bigint);
                    INSERT INTO orders SELECT i, 'c' || i / 70, i FROM generate_series(1, 3000) i;
                    CREATE TABLE visits AS SELECT country FROM orders""");
            Files.writeString(folder.resolve("shop.yaml"), PIPELINE.formatted(source, target));
            changeJob();
            nodes = new PipelineNodes(terminal, "shop.yaml", NODES);
            awaitRightTargets();
            for (int round = 0; round < ROUNDS; round++) {
                runRound();
            }
        }
    }

    private void runRound() throws Exception {
        Sql.execute(
                target,
                "DELETE FROM visits WHERE country = 'c3'; UPDATE sums SET amount = 0; INSERT INTO orders VALUES (0)");
        killAndRepeat("verify shop --repair", 25_000);
        awaitRightTargets();

        Sql.execute(target, "DELETE FROM visits WHERE country = 'c4'; DELETE FROM orders WHERE id % 2 = 0");
        killAndRepeat("reload shop-db", 6_000);
        awaitRightTargets();

        changeJob();
        nodes.apply("shop.yaml");
        killAndRepeat("recompute shop-sums", 5_000);
        awaitRightTargets();

        killAndRepeat("delete shop --purge", 3_000);
        assertNothingIsLeft();
        Sql.execute(target, "TRUNCATE orders, visits, sums");
        nodes.apply("shop.yaml");
        awaitRightTargets();
    }

    /** Some countries leave the result each time. */
    private void changeJob() throws IOException {
        amountMin += 100;
        Files.writeString(folder.resolve("Sums.java"), JOB.formatted(amountMin));
    }

    /** Kills the command, and the node on which its operation runs. */
    private void killAndRepeat(String operation, int usualMs) throws IOException {
        String line = operation + " --yes";
        int node = random.nextInt(NODES);
        long earlier = nodes.operations(node);
        try (Command first = terminal.start("bin/millrace " + line + nodes.url(node))) {
            first.awaitResult(() -> assertThat(nodes.operations(node)).isGreaterThan(earlier));
            long killAtMs = System.currentTimeMillis() + random.nextInt(usualMs);
            await().until(() -> System.currentTimeMillis() >= killAtMs);
            nodes.kill(node);
            System.out.println(LocalTime.now() + " seed " + SEED + " in " + folder + ", killed " + operation
                    + " after:\n" + first.printed());
        }
        nodes.awaitReady();
        System.out.println(InProcess.run(0, line + nodes.url(random.nextInt(NODES))));
    }

    /** A new order shows that all parts run again. */
    private void awaitRightTargets() {
        Sql.execute(
                source,
                "INSERT INTO orders SELECT max(id) + 1, 'c40', 5000 FROM orders; INSERT INTO visits VALUES ('c3')");
        Map.of(
                        "orders",
                        "SELECT * FROM orders",
                        "visits",
                        "SELECT * FROM visits",
                        "sums",
                        "SELECT country, CAST(sum(amount) AS bigint) amount FROM orders WHERE amount > " + amountMin
                                + " GROUP BY 1")
                .forEach((table, query) -> await().pollInterval(Duration.ofMillis(500))
                        .failFast(nodes::requireAlive)
                        .ignoreExceptionsInstanceOf(StatementException.class)
                        .untilAsserted(() -> assertThat(Sql.rows(target, "SELECT * FROM " + table))
                                .as(table)
                                .containsExactlyInAnyOrderElementsOf(Sql.rows(source, query))));
    }

    private void assertNothingIsLeft() {
        assertThat(Sql.rows(source, PostgresSource.SLOTS_AND_PUBLICATIONS)).isEmpty();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.brokers()))) {
            await().untilAsserted(() -> {
                assertThat(admin.listTopics().names().get())
                        .allMatch(topic -> topic.matches("_schemas|connect-(configs|offsets|status).*"));
                assertThat(admin.listGroups().all().get())
                        .noneMatch(group -> group.groupId().contains("shop"));
                assertThat(nodes.get(0, "/subjects?deleted=true")).isEqualTo("[]");
            });
        }
    }
}
