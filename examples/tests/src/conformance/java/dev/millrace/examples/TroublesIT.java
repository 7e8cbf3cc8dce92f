package dev.millrace.examples;

import static dev.millrace.examples.TroubledPipeline.Server.NONE;
import static dev.millrace.examples.TroubledPipeline.Server.SOURCE;
import static dev.millrace.examples.TroubledPipeline.Server.TARGET;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.millrace.examples.TroubledPipeline.Server;
import dev.millrace.testing.FreePorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Gives each of several pipelines one trouble. All ways of asking must name its table and cause, and clear after its remedy. It prints the
 * time until the web hook has each, which is the slowest way. In texts, {@code @} stands for the pipeline's name.
 */
@Tag("long")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class TroublesIT {
    /** @param keys further ones of its pipeline, or if indented of its sink */
    record Trouble(
            String name,
            Server server,
            String keys,
            ThrowingConsumer<TroubledPipeline> harm,
            ThrowingConsumer<TroubledPipeline> remedy,
            Sign sign) {}

    /**
     * @param part in which the cause lies
     * @param isAlone whether the other table stays current
     */
    record Sign(String table, String verdict, String part, String code, String words, boolean isAlone) {}

    private static final String TOLERANT = "errors: {tolerance: all}";
    private static final String CAP =
            "CREATE TRIGGER cap BEFORE UPDATE ON @_sales BEGIN SELECT raise(ABORT, 'too much'); END";
    private static final String DROP_SLOT = "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots";
    private static final String DIVISION_BY_ZERO = "UPDATE orders SET parts = 0 WHERE id = 1";

    private static final List<Trouble> SILENT = List.of(
            new Trouble(
                    "columns",
                    NONE,
                    TOLERANT,
                    p -> p.inSource("ALTER TABLE orders RENAME country TO land"),
                    p -> p.inSource("ALTER TABLE orders RENAME land TO country"),
                    new Sign(
                            "@_sales",
                            "stopped",
                            "@-sales",
                            "TABLE_MISMATCH",
                            "@_shop.orders has lost the columns [country]",
                            true)),
            new Trouble(
                    "table",
                    NONE,
                    TOLERANT,
                    p -> p.inSource("ALTER TABLE orders RENAME TO bookings"),
                    p -> p.inSource("ALTER TABLE bookings RENAME TO orders"),
                    new Sign(
                            "@_sales",
                            "stopped",
                            "@-sales",
                            "MISSING_TABLE",
                            "reads table @_shop.orders, which its source has dropped or renamed",
                            true)),
            new Trouble(
                    "letter",
                    NONE,
                    TOLERANT,
                    p -> p.inTarget(CAP).sell(),
                    p -> p.inTarget("DROP TRIGGER cap").millrace("dlq replay @-report", 0),
                    new Sign(
                            "@_sales",
                            "incomplete",
                            "@-report",
                            "DEAD_LETTERS",
                            "1 row of @_sales is set aside",
                            true)),
            new Trouble(
                    "former",
                    NONE,
                    "",
                    TroubledPipeline::beginAgainWithoutSweden,
                    TroubledPipeline::followAdvice,
                    new Sign(
                            "@_sales",
                            "incomplete",
                            "@-report",
                            "NEEDS_REPAIR",
                            "may keep rows of an earlier run",
                            true)),
            new Trouble(
                    "byhand",
                    NONE,
                    "",
                    p -> p.inTarget("UPDATE @_sales SET total = 0 WHERE country = 'NO'"),
                    TroubledPipeline::followAdvice,
                    new Sign("@_sales", "incomplete", "@-report", "NEEDS_REPAIR", "has found differences", true)),
            new Trouble(
                    "negative",
                    NONE,
                    "checks: {refund: 'SELECT id, amount FROM orders WHERE amount < 0'}",
                    p -> p.inSource("UPDATE orders SET amount = -7 WHERE id = 1"),
                    TroubledPipeline::sell,
                    new Sign(
                            "check refund",
                            "failing",
                            "@-checks",
                            "FAILED_CHECK",
                            "check refund has 1 row: (id=1, amount=-7)",
                            true)));

    private static final List<Trouble> OF_ROWS = List.of(
            new Trouble(
                    "refused",
                    NONE,
                    "",
                    p -> p.inTarget(CAP).sell(),
                    p -> p.inTarget("DROP TRIGGER cap"),
                    new Sign("@_sales", "stopped", "@-report", "BAD_ROW", "too much", false)),
            new Trouble(
                    "failed",
                    NONE,
                    "",
                    p -> p.inSource(DIVISION_BY_ZERO),
                    TroubledPipeline::sell,
                    new Sign("@_sales", "stopped", "@-sales", "BAD_ROW", "division by zero", true)),
            new Trouble(
                    "skipped",
                    NONE,
                    TOLERANT,
                    p -> p.inSource(DIVISION_BY_ZERO),
                    p -> p.sell().millrace("dlq discard @-sales --yes", 0),
                    new Sign("@_sales", "incomplete", "@-sales", "DEAD_LETTERS", "set aside", true)),
            new Trouble(
                    "discarded",
                    NONE,
                    TOLERANT,
                    p -> {
                        p.inTarget(CAP).sell();
                        await().until(() -> p.millrace("describe @", 0).contains("is set aside"));
                        p.inTarget("DROP TRIGGER cap").millrace("dlq discard @-report --yes", 0);
                    },
                    TroubledPipeline::followAdvice,
                    new Sign("@_sales", "incomplete", "@-report", "NEEDS_REPAIR", "has found differences", true)),
            new Trouble(
                    "edited",
                    NONE,
                    "",
                    p -> p.inTarget("DELETE FROM @_sales WHERE country = 'NO'").millrace("verify @", 1),
                    TroubledPipeline::followAdvice,
                    new Sign("@_sales", "incomplete", "@-report", "NEEDS_REPAIR", "verify @-report --repair", true)),
            new Trouble(
                    "emptied",
                    NONE,
                    "",
                    p -> p.awaitCounted().inTarget("DELETE FROM @_sales"),
                    TroubledPipeline::followAdvice,
                    new Sign("@_sales", "incomplete", "@-report", "NEEDS_REPAIR", "was emptied", true)),
            new Trouble(
                    "gone",
                    NONE,
                    "",
                    p -> p.awaitCounted().inTarget("DROP TABLE @_sales"),
                    TroubledPipeline::followAdvice,
                    new Sign("@_sales", "incomplete", "@-report", "NEEDS_REPAIR", "was dropped", true)),
            new Trouble(
                    "twice",
                    NONE,
                    "",
                    p -> {
                        p.awaitCounted().inTarget("DELETE FROM @_sales WHERE country = 'NO'");
                        await().until(() -> p.millrace("describe @", 0).contains("has found differences"));
                        p.inTarget("INSERT INTO @_sales VALUES ('NO', 20)").millrace("verify @", 0);
                        p.awaitCounted().inTarget("DELETE FROM @_sales WHERE country = 'NO'");
                    },
                    TroubledPipeline::followAdvice,
                    new Sign("@_sales", "incomplete", "@-report", "NEEDS_REPAIR", "has found differences", true)),
            new Trouble(
                    "passed",
                    NONE,
                    "",
                    p -> {
                        p.millrace("pause @-report", 0);
                        p.inSource("DELETE FROM orders WHERE id = 2");
                        await().until(() -> p.millrace("describe @", 0)
                                .matches("(?s).*-report +sink +PAUSED +1 PAUSED +\\d+ +\\S+ +[1-9].*"));
                        p.millrace("offsets set @-report --to latest", 0);
                        p.millrace("resume @-report", 0);
                    },
                    p -> {
                        p.followAdvice();
                        p.inSource("INSERT INTO orders VALUES (2, 'NO', 20, 1)");
                    },
                    new Sign("@_sales", "incomplete", "@-report", "NEEDS_REPAIR", "has found differences", true)),
            new Trouble(
                    "halted",
                    NONE,
                    "stale: 20s",
                    p -> {
                        p.millrace("stop @-sales", 0);
                        p.sell();
                    },
                    p -> p.millrace("resume @-sales", 0),
                    new Sign("@_sales", "stopped", "@-sales", "STALE", "is stopped, so the rows are older", true)),
            new Trouble(
                    "resting",
                    NONE,
                    "stale: 20s",
                    p -> {
                        p.millrace("pause @-@_shop", 0);
                        p.sell();
                    },
                    p -> p.millrace("resume @-@_shop", 0),
                    new Sign("@_sales", "stopped", "@-@_shop", "STALE", "is paused, so the rows are older", false)),
            new Trouble(
                    "forgotten",
                    NONE,
                    "stale: 20s",
                    p -> {
                        p.millrace("pause @-sales", 0);
                        p.sell();
                    },
                    p -> p.millrace("resume @-sales", 0),
                    new Sign("@_sales", "stopped", "@-sales", "STALE", "is paused, so the rows are older", true)));

    private static final List<Trouble> OF_ENDS = List.of(
            new Trouble(
                    "nosource",
                    SOURCE,
                    TOLERANT,
                    p -> p.postgres.stop(),
                    p -> p.postgres.startAgain(),
                    new Sign("@_sales", "stopped", "@-@_shop", "UNREACHABLE", "refused", false)),
            new Trouble(
                    "notarget",
                    TARGET,
                    TOLERANT,
                    p -> p.postgres.stop(),
                    p -> p.postgres.startAgain(),
                    new Sign("@_sales", "stopped", "@-report", "UNREACHABLE", "refused", false)),
            new Trouble(
                    "dropped",
                    SOURCE,
                    TOLERANT,
                    p -> p.inSource("ALTER TABLE orders DROP country"),
                    p -> p.inSource("ALTER TABLE orders ADD country TEXT DEFAULT 'DE'"),
                    new Sign(
                            "@_sales", "stopped", "@-sales", "TABLE_MISMATCH", "has lost the columns [country]", true)),
            new Trouble(
                    "nonotes",
                    NONE,
                    TOLERANT,
                    p -> p.inSource("DROP TABLE notes"),
                    p -> p.inSource("CREATE TABLE notes (id INTEGER PRIMARY KEY)"),
                    new Sign(
                            "@_shop.notes",
                            "stopped",
                            "@-@_shop",
                            "MISSING_TABLE",
                            "finds no table for @_shop.notes",
                            false)),
            new Trouble(
                    "rounded",
                    TARGET,
                    "",
                    p -> p.awaitCounted().inTarget("ALTER TABLE @_sales ALTER total TYPE bigint USING 15"),
                    TroubledPipeline::followAdvice,
                    new Sign("@_sales", "incomplete", "@-report", "NEEDS_REPAIR", "has found differences", true)),
            new Trouble(
                    "nosales",
                    TARGET,
                    TOLERANT,
                    p -> p.inTarget("DROP TABLE @_sales").sell(),
                    TroubledPipeline::followAdvice,
                    new Sign("@_sales", "incomplete", "@-report", "NEEDS_REPAIR", "was dropped", true)));

    private final String worker = "http://127.0.0.1:" + FreePorts.next();
    private final Map<String, Instant> posts = new ConcurrentHashMap<>();
    private final List<TroubledPipeline> pipelines = new ArrayList<>();
    private HttpServer hook;
    private Terminal terminal;
    private Command server;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @BeforeEach
    void start() throws IOException {
        hook = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        hook.createContext("/", exchange -> {
            posts.put(new String(exchange.getRequestBody().readAllBytes(), UTF_8), Instant.now());
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        hook.start();
        terminal = new Terminal(folder);
        terminal.export("MILLRACE_URL", worker);
        startServer();
    }

    private void startServer() throws IOException {
        startServer("");
    }

    private void startServer(String wrapper) throws IOException {
        server = terminal.start(
                wrapper + "bin/millrace server --override listeners=PLAINTEXT://127.0.0.1:0 --override http.listeners="
                        + worker);
        await().ignoreExceptions().until(() -> get("/connectors").startsWith("["));
    }

    @AfterEach
    void stop() throws IOException {
        hook.stop(0);
        server.close();
        for (TroubledPipeline pipeline : pipelines) {
            pipeline.close();
        }
        terminal.close();
    }

    @Test
    void troubles_in_which_no_end_fails() throws IOException {
        check(SILENT);
    }

    @Test
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    void troubles_of_rows() throws IOException {
        check(OF_ROWS);
    }

    @Test
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    void troubles_of_ends() throws IOException {
        check(OF_ENDS);
    }

    @Test
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    void a_restored_server() throws IOException {
        check(List.of(new Trouble(
                "restored",
                SOURCE,
                "    config: {delete.former.rows: false}",
                this::restoreWithoutDeletedRow,
                TroubledPipeline::followAdvice,
                new Sign("@_sales", "incomplete", "@-report", "NEEDS_REPAIR", "restored server", false))));
    }

    @Test
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    void a_dead_letter_explains_only_one_difference() throws IOException {
        TroubledPipeline pipeline = deploy("hidden", NONE, TOLERANT);
        awaitCurrent(pipeline, 30);
        pipeline.inTarget(CAP, "DELETE FROM @_sales WHERE country = 'NO'").sell();
        await().untilAsserted(() -> assertThat(series(pipeline)).anyMatch(line -> line.contains("DEAD_LETTERS")));

        pipeline.millrace("verify @", 1);
        pipeline.inTarget("DROP TRIGGER cap").millrace("dlq replay @-report", 0);

        await().untilAsserted(() -> assertThat(series(pipeline)).anyMatch(line -> line.contains("NEEDS_REPAIR")));
    }

    @Test
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    void a_failing_check_stays_in_trouble_while_another_is_changed() throws IOException {
        String checks =
                "checks: {small: SELECT id FROM orders WHERE amount < 15, none: SELECT id FROM notes WHERE id > %d}";
        TroubledPipeline pipeline = deploy("changed", NONE, checks.formatted(1));
        Predicate<String> isFailing = line -> line.contains("check small\",verdict=\"failing");
        await().until(() -> series(pipeline).stream().anyMatch(isFailing));
        Path file = terminal.resolve("changed.yaml");
        Files.writeString(file, Files.readString(file).replace(checks.formatted(1), checks.formatted(2)));

        List<String> seen = new ArrayList<>();
        try (Command apply = terminal.start("bin/millrace apply changed.yaml")) {
            await().pollInterval(Duration.ofMillis(100)).until(() -> {
                boolean isApplied = !apply.process().isAlive();
                List<String> present = series(pipeline);
                seen.addAll(present);
                return isApplied
                        && present.stream().anyMatch(isFailing)
                        && present.stream().anyMatch(line -> line.contains("check none\",verdict=\"current"));
            });
            assertThat(apply.output(0)).contains("changed-checks");
        }

        assertThat(seen).filteredOn(line -> line.contains("check small")).allMatch(line -> line.endsWith(" 1"));
    }

    @Test
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    void a_run_that_ends_with_a_failed_check() throws IOException {
        Files.writeString(terminal.resolve("stock.csv"), "item,count\n1,-2\n");
        Files.writeString(
                terminal.resolve("once.yaml"), """
                sources: {stock: {path: stock.csv}}
                sinks: {report: {url: "jdbc:sqlite:once.db"}}
                checks: {negative: SELECT * FROM stock WHERE count < 0}
                notify: {url: "http://127.0.0.1:%d/"}
                """.formatted(hook.getAddress().getPort()));

        assertThat(terminal.run(1, "bin/millrace run once.yaml"))
                .contains("check negative has 1 row: (item=1, count=-2)");
        assertThat(posts.keySet()).anyMatch(post -> post.contains("`check negative` is failing"));
    }

    @Test
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    void a_view_of_a_file_that_was_run_before_is_verified_without_a_command() throws IOException {
        Files.writeString(terminal.resolve("stock.csv"), "item,count\n1,2\n2,3\n");
        String file = """
   name: stock
   sources: {stock: {path: stock.csv}}
   jobs:
     same: {sql: "SELECT item, sum(count) AS total FROM stock GROUP BY item"}
     fewer: {sql: "SELECT item, sum(count) AS total FROM stock WHERE count > %d GROUP BY item"}
   sinks: {report: {url: "jdbc:sqlite:stock.db"}}
   """;
        Files.writeString(terminal.resolve("stock.yaml"), file.formatted(0));
        terminal.run("bin/millrace run stock.yaml --data earlier");
        Files.writeString(terminal.resolve("stock.yaml"), file.formatted(2));
        terminal.run("bin/millrace apply stock.yaml");

        await().untilAsserted(() -> assertThat(terminal.run("bin/millrace describe --deployment stock"))
                .containsPattern("fewer +stock-report +incomplete .*millrace verify stock-report --repair")
                .containsPattern("same +stock-report +current"));
        terminal.run("bin/millrace verify stock-report --repair --yes");
        await().untilAsserted(() -> assertThat(terminal.run("bin/millrace describe --deployment stock"))
                .containsPattern("fewer +stock-report +current +1 "));
    }

    private void restoreWithoutDeletedRow(TroubledPipeline pipeline) throws IOException {
        server.stop();
        terminal.run("cp -a data backup");
        startServer();
        pipeline.inSource("INSERT INTO orders VALUES (3, 'SE', 5, 1)");
        awaitCurrent(pipeline, 35);
        server.stop();
        // Else the slot might still have both changes.
        pipeline.inSource("DELETE FROM orders WHERE id = 3", DROP_SLOT);
        terminal.run("mv data lost");
        terminal.run("mv backup data");
        startServer();
    }

    @Test
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    void a_lost_slot_is_named_and_mends_itself() throws IOException {
        TroubledPipeline pipeline = deploy("slot", SOURCE, "");
        awaitCurrent(pipeline, 30);

        server.stop();
        pipeline.sell().inSource(DROP_SLOT);
        startServer();

        awaitCurrent(pipeline, 100);
        assertThat(pipeline.millrace("get --exit-code", 0)).contains("All tables are read again");
    }

    @Test
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    void a_full_disk() throws IOException {
        server.stop();
        // Only the server sees this file system, and it ends with the server.
        startServer("unshare -rm sh -c 'mount -t tmpfs -o size=200m none data && exec \"$@\"' - ");
        String filler = "/proc/" + server.process().pid() + "/cwd/data/filler";

        check(List.of(new Trouble(
                "full",
                NONE,
                "",
                p -> terminal.start("dd if=/dev/zero bs=1M count=200 of=" + filler)
                        .output(1),
                p -> terminal.run("rm " + filler),
                new Sign("@_sales", "stopped", "@-@_shop", "FULL_DISK", "is full", false))));
    }

    private void check(List<Trouble> troubles) throws IOException {
        Map<Trouble, TroubledPipeline> deployed = new LinkedHashMap<>();
        for (Trouble trouble : troubles) {
            deployed.put(trouble, deploy(trouble.name, trouble.server, trouble.keys));
        }
        pipelines.forEach(pipeline -> awaitCurrent(pipeline, 30));
        assertThat(posts).isEmpty();

        Map<Trouble, Instant> harmed = new HashMap<>();
        deployed.forEach((trouble, pipeline) -> {
            trouble.harm.accept(pipeline);
            harmed.put(trouble, Instant.now());
        });
        deployed.forEach((trouble, pipeline) -> awaitAlarms(trouble.sign, pipeline, harmed.get(trouble)));
        for (Trouble trouble : troubles) {
            assertCommandsShow(trouble.sign, deployed.get(trouble));
        }

        deployed.forEach((trouble, pipeline) -> {
            trouble.remedy.accept(pipeline);
            pipeline.sell();
        });
        pipelines.forEach(pipeline -> awaitCurrent(pipeline, 100));
        assertThat(terminal.run("bin/millrace get --exit-code")).doesNotContain("stopped", "incomplete");
    }

    private TroubledPipeline deploy(String name, Server end, String keys) throws IOException {
        var pipeline = new TroubledPipeline(terminal, name, end);
        pipelines.add(pipeline);
        pipeline.deploy(
                keys + "\nnotify: {url: 'http://127.0.0.1:" + hook.getAddress().getPort() + "/'}");
        return pipeline;
    }

    private void awaitCurrent(TroubledPipeline pipeline, int total) {
        await(pipeline.name)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .untilAsserted(() -> {
                    assertThat(pipeline.total()).isEqualTo(total);
                    assertThat(series(pipeline))
                            .allMatch(line -> line.contains("current") && line.endsWith(" 0"))
                            .filteredOn(line -> line.contains("-report"))
                            .hasSize(2);
                });
    }

    private void awaitAlarms(Sign sign, TroubledPipeline pipeline, Instant harmed) {
        String labels = pipeline.named("table=\"%s\",verdict=\"%s\",cause=\"%s\",code=\"%s\"} 1"
                .formatted(sign.table, sign.verdict, sign.part, sign.code));
        await().pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(series(pipeline)).anyMatch(line -> line.endsWith(labels)));
        Predicate<String> names = Pattern.compile(pipeline.named(
                        "`%s` (is|and 1 more table are) %s, `%s`".formatted(sign.table, sign.verdict, sign.code)))
                .asPredicate();
        await(pipeline.name).untilAsserted(() -> assertThat(posts.keySet()).anyMatch(names));
        Instant posted =
                posts.get(posts.keySet().stream().filter(names).findFirst().orElseThrow());
        System.out.println(pipeline.name + ": posted after "
                + Duration.between(harmed, posted).toSeconds() + " s");
    }

    private void assertCommandsShow(Sign sign, TroubledPipeline pipeline) throws IOException {
        assertThat(pipeline.millrace("get --exit-code @", 3))
                .containsPattern(pipeline.named(sign.table + "( is|, @_shop.notes are) " + sign.verdict))
                .contains(pipeline.named(sign.words));
        assertThat(pipeline.millrace("describe @", 0))
                .containsPattern(pipeline.named(sign.table + " +@-(report|checks) +" + sign.verdict))
                .containsPattern(pipeline.named("shop.notes +@-report +" + (sign.isAlone ? "current" : sign.verdict)));
        assertThat(pipeline.millrace("verify @", 1)).containsPattern("is not verified|is full|has \\d+ difference");
    }

    private List<String> series(TroubledPipeline pipeline) throws IOException {
        return get("/metrics")
                .lines()
                .filter(line -> line.startsWith(pipeline.named("millrace_table_trouble{pipeline=\"@\"")))
                .toList();
    }

    private String get(String path) throws IOException {
        try (var body = URI.create(worker + path).toURL().openStream()) {
            return new String(body.readAllBytes(), UTF_8);
        }
    }
}
