package dev.millrace.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.millrace.testing.FreePorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gives each of several tolerant pipelines one trouble. All ways of asking must name its table and cause, and clear after its remedy. */
@Tag("long")
class TroublesIT {
    /**
     * @param name of its pipeline, which is also the first part of all its names
     * @param end the database in which the statements run
     * @param part in which the cause lies
     */
    record Trouble(
            String name,
            String end,
            String harm,
            String remedy,
            String verdict,
            String part,
            String code,
            String words) {
        String view() {
            return name + "_sales";
        }
    }

    private static final List<Trouble> TROUBLES = List.of(
            new Trouble(
                    "columns",
                    "shop",
                    "ALTER TABLE orders RENAME country TO land",
                    "ALTER TABLE orders RENAME land TO country",
                    "stopped",
                    "columns-sales",
                    "TABLE_MISMATCH",
                    "columns_shop.orders has lost the columns [country]"),
            new Trouble(
                    "table",
                    "shop",
                    "ALTER TABLE orders RENAME TO bookings",
                    "ALTER TABLE bookings RENAME TO orders",
                    "stopped",
                    "table-sales",
                    "MISSING_TABLE",
                    "reads table table_shop.orders, which its source has dropped or renamed"),
            new Trouble(
                    "letter",
                    "report",
                    "CREATE TRIGGER cap BEFORE UPDATE ON letter_sales BEGIN SELECT raise(ABORT, 'too much'); END",
                    "DROP TRIGGER cap",
                    "incomplete",
                    "letter-report",
                    "DEAD_LETTERS",
                    "1 row of letter_sales is set aside"));

    private static final String PIPELINE = """
            name: %1$s
            sources:
              %1$s_shop: {url: "jdbc:sqlite:%1$s-shop.db", mirror: true, follow: true, every: 1s}
            jobs:
              sales: {sql: "CREATE VIEW %1$s_sales AS SELECT country, sum(amount) AS total FROM %1$s_shop.orders GROUP BY country"}
            sinks:
              report: {url: "jdbc:sqlite:%1$s-report.db", from: [%1$s_sales, %1$s_shop.notes]}
            errors: {tolerance: all}
            notify: {url: "http://127.0.0.1:%2$d/"}
            """;

    private final String worker = "http://127.0.0.1:" + FreePorts.next();
    private final List<String> posts = new CopyOnWriteArrayList<>();
    private HttpServer hook;
    private Terminal terminal;

    @TempDir
    Path folder;

    @BeforeEach
    void start() throws IOException {
        hook = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        hook.createContext("/", exchange -> {
            posts.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        hook.start();
        terminal = new Terminal(folder);
        terminal.export("MILLRACE_URL", worker);
        terminal.start(
                "bin/millrace server --override listeners=PLAINTEXT://127.0.0.1:0 --override http.listeners=" + worker);
        await().ignoreExceptions().until(() -> get("/connectors").equals("[]"));
    }

    @AfterEach
    void stop() throws IOException {
        hook.stop(0);
        terminal.close();
    }

    @Test
    void all_ways_of_asking_agree() throws IOException {
        for (Trouble trouble : TROUBLES) {
            deploy(trouble);
        }
        TROUBLES.forEach(trouble -> awaitCurrent(trouble, 30));
        assertThat(posts).isEmpty();

        for (Trouble trouble : TROUBLES) {
            execute(trouble, trouble.end, trouble.harm);
        }
        Trouble letter = TROUBLES.get(2);
        execute(letter, "shop", "UPDATE orders SET amount = 80 WHERE id = 1");
        for (Trouble trouble : TROUBLES) {
            assertShown(trouble);
        }

        for (Trouble trouble : TROUBLES) {
            execute(trouble, trouble.end, trouble.remedy);
            execute(trouble, "shop", "UPDATE orders SET amount = 80 WHERE id = 1");
        }
        terminal.run("bin/millrace dlq replay letter-report");
        TROUBLES.forEach(trouble -> awaitCurrent(trouble, 100));
        assertThat(terminal.run("bin/millrace get --exit-code")).doesNotContain("stopped", "incomplete");
    }

    private void deploy(Trouble trouble) throws IOException {
        execute(trouble, "shop", "CREATE TABLE orders (id INTEGER PRIMARY KEY, country TEXT, amount INTEGER)");
        execute(trouble, "shop", "INSERT INTO orders VALUES (1, 'DE', 10), (2, 'NO', 20)");
        execute(trouble, "shop", "CREATE TABLE notes (id INTEGER PRIMARY KEY)");
        Files.writeString(
                folder.resolve(trouble.name + ".yaml"),
                PIPELINE.formatted(trouble.name, hook.getAddress().getPort()));
        terminal.run("bin/millrace apply " + trouble.name + ".yaml");
    }

    private void awaitCurrent(Trouble trouble, int total) {
        await().ignoreExceptions().untilAsserted(() -> {
            assertThat(Sql.rows(url(trouble, "report"), "SELECT sum(total) AS total FROM " + trouble.view()))
                    .singleElement()
                    .matches(row -> ((Number) row.get("total")).intValue() == total);
            assertThat(series(trouble)).hasSize(2).allMatch(line -> line.contains("current") && line.endsWith(" 0"));
        });
    }

    private void assertShown(Trouble trouble) throws IOException {
        String labels = "table=\"%s\",verdict=\"%s\",cause=\"%s\",code=\"%s\"} 1"
                .formatted(trouble.view(), trouble.verdict, trouble.part, trouble.code);
        await().untilAsserted(() -> assertThat(series(trouble)).anyMatch(line -> line.endsWith(labels)));
        assertThat(terminal.start("bin/millrace get --exit-code " + trouble.name)
                        .output(3))
                .contains(trouble.view() + " is " + trouble.verdict, trouble.words);
        assertThat(terminal.run("bin/millrace describe " + trouble.name))
                .containsPattern(trouble.view() + " +" + trouble.name + "-report +" + trouble.verdict)
                .containsPattern("shop.notes +" + trouble.name + "-report +current");
        assertThat(terminal.start("bin/millrace verify " + trouble.name).output(1))
                .containsPattern("is not verified|has \\d+ difference");
        await().untilAsserted(() -> assertThat(String.join("\n", posts))
                .contains("`%s` is %s, `%s`".formatted(trouble.view(), trouble.verdict, trouble.code)));
    }

    private List<String> series(Trouble trouble) throws IOException {
        Stream<String> lines = get("/metrics").lines();
        return lines.filter(line -> line.startsWith("millrace_table_trouble{pipeline=\"" + trouble.name + "\""))
                .toList();
    }

    private String url(Trouble trouble, String end) {
        return "jdbc:sqlite:" + folder.resolve(trouble.name + "-" + end + ".db") + "?busy_timeout=30000";
    }

    private void execute(Trouble trouble, String end, String statement) {
        Sql.on(url(trouble, end)).useHandle(handle -> handle.execute(statement));
    }

    private String get(String path) throws IOException {
        try (var body = URI.create(worker + path).toURL().openStream()) {
            return new String(body.readAllBytes(), UTF_8);
        }
    }
}
