package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Compares a history with an audit table that triggers fill at the source. */
@Tag("long")
class HistoryIT {
    private static final String PIPELINE = """
            name: audit
            sources:
              shop: {url: "%s", tables: [stock], mirror: true, follow: true}
            sinks:
              past: {url: "jdbc:sqlite:past.db", history: true}
            """;

    private static final int VERSIONS_UNDER_WAY_MAX = 100;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private int counter;

    @Test
    void postgres_has_each_version_across_a_kill_a_reload_and_a_truncation() throws IOException {
        try (var terminal = new Terminal(folder);
                var server = new PostgresSource(terminal, PostgresSource.RELEASE_15)) {
            run(
                    terminal,
                    server.url(),
                    "CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO audit VALUES (NEW.id, NEW.n); RETURN NULL; END'",
                    "CREATE TRIGGER noted AFTER INSERT OR UPDATE ON stock FOR EACH ROW EXECUTE FUNCTION note()");
        }
    }

    @Test
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    void mariadb_has_them_too_although_its_log_tells_only_seconds() throws IOException {
        try (var terminal = new Terminal(folder);
                var server = BinlogSource.mariaDb(terminal)) {
            String trigger =
                    "CREATE TRIGGER on_%1$s AFTER %1$s ON stock FOR EACH ROW INSERT INTO audit VALUES (NEW.id, NEW.n)";
            run(terminal, server.url(), trigger.formatted("INSERT"), trigger.formatted("UPDATE"));
        }
    }

    private void run(Terminal terminal, String source, String... triggers) throws IOException {
        Sql.execute(
                source, "CREATE TABLE stock (id int PRIMARY KEY, n int NOT NULL); CREATE TABLE audit (id int, n int)");
        Sql.on(source).useHandle(handle -> List.of(triggers).forEach(handle::execute));
        Sql.execute(source, "INSERT INTO stock VALUES (0, 0), (1, 0), (2, 0), (9, 0)");
        Files.writeString(folder.resolve("audit.yaml"), PIPELINE.formatted(source));
        String worker = "http://127.0.0.1:" + FreePorts.next();
        String server = "bin/millrace server --override listeners=PLAINTEXT://127.0.0.1:" + FreePorts.next()
                + " --override http.listeners=" + worker;
        try (Command killed = terminal.start(server)) {
            killed.awaitOutput("millrace ready");
            terminal.run("bin/millrace apply audit.yaml --wait=0 --url " + worker);
            awaitEqual(source);
            change(source);
        }

        change(source);
        Sql.execute(
                source,
                "TRUNCATE stock; INSERT INTO stock VALUES (0, %1$d), (1, %1$d), (2, %1$d), (8, 0)"
                        .formatted(++counter));
        change(source);
        terminal.start(server).awaitOutput("millrace ready");
        awaitEqual(source);

        var reload = CompletableFuture.supplyAsync(() -> InProcess.run(0, "reload audit --yes --url " + worker));
        await().until(() -> {
            changeUnlessBehind(source);
            return reload.isDone();
        });
        assertThat(reload.join()).contains("send all rows of shop.stock again: done");
        awaitEqual(source);
        assertThat(terminal.run("bin/millrace verify audit --url " + worker)).contains("audit has no difference");
    }

    /** A reload waits for each part to catch up. Without pauses, their backlogs would grow all the time on a busy machine. */
    private void changeUnlessBehind(String source) {
        String recent = "SELECT 1 FROM stock WHERE n > " + (counter - VERSIONS_UNDER_WAY_MAX) + " LIMIT 1";
        if (!Sql.rows("jdbc:sqlite:" + folder.resolve("past.db"), recent).isEmpty()) {
            change(source);
        }
    }

    /** A negative value never leaves its transaction. */
    private void change(String source) {
        Sql.on(source).useHandle(handle -> {
            for (int i = 0; i < 10; i++) {
                int id = ++counter % 3;
                handle.useTransaction(same -> {
                    same.execute("UPDATE stock SET n = -1 WHERE id = ?", id);
                    same.execute("UPDATE stock SET n = ? WHERE id = ?", counter, id);
                });
            }
        });
    }

    private void awaitEqual(String source) {
        String target = "jdbc:sqlite:" + folder.resolve("past.db");
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(Sql.rows(target, "SELECT id, n FROM stock ORDER BY id, valid_from"))
                        .isEqualTo(Sql.rows(source, "SELECT id, n FROM audit WHERE n >= 0 ORDER BY id, n")));
        assertThat(Sql.rows(target, "SELECT id, n FROM stock WHERE valid_to IS NULL ORDER BY id"))
                .isEqualTo(Sql.rows(source, "SELECT id, n FROM stock ORDER BY id"));
    }

    @Test
    void unread_versions_keep_the_columns_of_their_time() throws IOException {
        try (var terminal = new Terminal(folder);
                var server = new PostgresSource(terminal, PostgresSource.RELEASE_15)) {
            String target = "jdbc:sqlite:" + folder.resolve("past.db");
            Sql.execute(
                    server.url(),
                    "CREATE TABLE stock (id int PRIMARY KEY, old text NOT NULL); INSERT INTO stock VALUES (1, 'a')");
            Files.writeString(folder.resolve("audit.yaml"), PIPELINE.formatted(server.url()));
            try (Command run = terminal.start("bin/millrace run audit.yaml")) {
                await().ignoreExceptions()
                        .until(() -> Sql.rows(target, "SELECT * FROM stock").size() == 1);
                run.stop();
            }
            Sql.execute(server.url(), """
        UPDATE stock SET old = 'b'; INSERT INTO stock VALUES (2, 'c'); DELETE FROM stock WHERE id = 2;
        ALTER TABLE stock ADD n int NOT NULL DEFAULT 0; UPDATE stock SET n = 1;
        ALTER TABLE stock DROP old; UPDATE stock SET n = 2""");

            terminal.start("bin/millrace run audit.yaml");

            await().ignoreExceptions()
                    .untilAsserted(() -> assertThat(Sql.rows(
                                    target, "SELECT concat(id, old, n) AS text FROM stock ORDER BY id, valid_from"))
                            .extracting(row -> row.get("text"))
                            .containsExactly("1a", "1b", "1b1", "12", "2c"));
        }
    }

    @Test
    void a_fresh_run_without_any_record_ends_all_versions() throws IOException {
        try (var terminal = new Terminal(folder)) {
            Files.writeString(folder.resolve("few.yaml"), """
        sources: {stock: {path: stock.csv, key: id, mirror: true}}
        sinks: {past: {url: "jdbc:sqlite:past.db", history: true, where: n < 100}}
        """);
            Files.writeString(folder.resolve("stock.csv"), "id,n\n1,1\n");
            terminal.run("bin/millrace run few.yaml");
            Files.writeString(folder.resolve("stock.csv"), "id,n\n1,500\n");
            terminal.run("bin/millrace run few.yaml --fresh");

            assertThat(Sql.rows(
                            "jdbc:sqlite:" + folder.resolve("past.db"),
                            "SELECT n, valid_to IS NULL AS holds FROM stock"))
                    .containsExactly(Map.of("n", 1, "holds", 0));
        }
    }

    @Test
    void recompute_keeps_the_unread_versions_of_a_view() throws IOException {
        try (var server = new LocalServer(folder)) {
            Files.writeString(folder.resolve("sums.yaml"), """
                    name: sums
                    sources: {stock: {path: stock.csv, key: id, mirror: true, follow: true, every: 1s}}
                    jobs: {total: {sql: "SELECT id, sum(n) AS n FROM stock GROUP BY id"}}
                    sinks:
                      now: {url: "jdbc:sqlite:now.db", from: total}
                      past: {url: "jdbc:sqlite:past.db", from: total, history: true}
                    """);
            Files.writeString(folder.resolve("stock.csv"), "id,n\n1,1\n");
            server.run("apply --wait=0 " + folder.resolve("sums.yaml"));
            awaitTotals("past.db", "1");
            server.run("stop sums-past");
            for (String total : List.of("2", "3")) {
                Files.writeString(folder.resolve("stock.csv"), "id,n\n1," + total + "\n");
                awaitTotals("now.db", total);
            }

            String recompute = "recompute sums --yes";
            assertThat(server.run(1, recompute)).contains("would lose the versions");
            server.run("resume sums-past");
            server.run(recompute);

            awaitTotals("past.db", "1", "2", "3");
        }
    }

    private void awaitTotals(String database, String... totals) {
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(
                                Sql.rows("jdbc:sqlite:" + folder.resolve(database), "SELECT n FROM total ORDER BY n"))
                        .extracting(row -> row.get("n").toString())
                        .containsExactly(totals));
    }
}
