package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.millrace.testing.FreePorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Provokes errors and warnings with the real connectors, and reads them as the user of each command does. */
@Tag("long")
class MessagesIT {

    @TempDir
    static Path folder;

    private static Terminal terminal;

    @BeforeAll
    static void unpack() throws IOException {
        terminal = new Terminal(folder);
        Files.writeString(
                folder.resolve("orders.csv"), "id,note,amount\n1,\"two\nlines\",2.50\n2,b,0\n3,private,-1.5\n");
        Files.writeString(folder.resolve("orders.jsonl"), "{\"id\":1,\"amount\":1}\n\n{\"id\":2,\"amount\":-1}\n");
        Files.writeString(folder.resolve("twice.csv"), "id,amount\n1,5\n1,5\n");
        sql(
                "shop.db",
                "CREATE TABLE orders (id INTEGER PRIMARY KEY, amount INT); INSERT INTO orders VALUES (7, 0), (8, -1)");
    }

    @AfterAll
    static void close() throws IOException {
        terminal.close();
    }

    private static void sql(String file, String script) {
        Sql.on("jdbc:sqlite:" + folder.resolve(file))
                .useHandle(handle -> handle.createScript(script).execute());
    }

    private static void createTarget(String file) {
        sql(file, "CREATE TABLE orders (id INTEGER PRIMARY KEY, note TEXT, amount REAL CHECK (amount >= 0))");
    }

    private static String failing(String arguments) throws IOException {
        return terminal.run(1, "bin/millrace " + arguments);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.db | orders.csv --where "value.id > 1" | /orders.csv:5: table orders
            b.db | orders.jsonl                      | /orders.jsonl:3: table orders
            c.db | twice.csv                         | TO: row of twice with the values id=1, amount=5:
            d.db | shop.db                           | TO: row of table orders with the key 8:
            e.db | shop.db --where "1 / value.amount > 0" | FROM: --where refuses the row of table orders with the key 7:
            """)
    void a_refused_row_has_its_line_or_else_its_key_or_values(String target, String input, String place)
            throws IOException {
        createTarget(target);

        assertThat(failing("copy " + input + " " + target + " --table orders"))
                .contains(place)
                .doesNotContain("offset", "errors.");
    }

    @Test
    void a_failed_copy_prints_its_problem_as_json() throws IOException {
        assertThat(failing("copy shop.db unused --tables odrers --output json"))
                .contains("\"failed\":true", "\"code\":\"MISSING_TABLE\"");
    }

    @Test
    void a_remedy_works_as_it_is_written() throws IOException {
        Files.write(
                folder.resolve("mixed.csv"), new byte[] {'a', '\n', (byte) 0xc3, (byte) 0xa4, '\n', (byte) 0x81, '\n'});
        String remedy = "--from-config csv.encoding.errors=replace";

        assertThat(failing("preview mixed.csv")).contains(remedy);
        assertThat(terminal.run("bin/millrace preview mixed.csv " + remedy)).contains("COLUMN");
    }

    @Test
    void a_deployed_pipeline_has_the_same_words_and_its_log_no_values() throws IOException {
        createTarget("applied.db");
        Files.writeString(folder.resolve("applied.yaml"), """
                name: applied
                sources: {orders: {path: orders.csv}}
                sinks: {db: {url: "jdbc:sqlite:applied.db"}}
                """);
        String url = "http://127.0.0.1:" + FreePorts.next();
        try (Command server = terminal.start(
                "bin/millrace server --override listeners=PLAINTEXT://127.0.0.1:0 --override http.listeners=" + url)) {
            await().ignoreExceptions().until(() -> get(url + "/connectors").equals("[]"));
            terminal.run("bin/millrace apply applied.yaml --wait 0 --url " + url);

            for (String command : List.of("describe applied-db", "describe applied", "get")) {
                await().untilAsserted(() -> assertThat(terminal.run("bin/millrace " + command + " --url " + url))
                        .contains("row of orders with the values id=3, note=\"private\"", "errors: {tolerance: all}")
                        .doesNotContain("errors.tolerance"));
            }
            // The task restarts by itself, and its status has a trace only while it is failed.
            String status =
                    await().until(() -> get(url + "/connectors/applied-db/status"), text -> text.contains("FAILED"));
            assertThat(List.of(server.printed(), status))
                    .allSatisfy(text ->
                            assertThat(text).contains("partition 0 offset").doesNotContain("private"));
        }
    }

    @Test
    void an_empty_table_counts_as_no_row_and_a_deleted_folder_gets_a_warning() throws IOException {
        sql(
                "few.db",
                "CREATE TABLE empty (id INTEGER PRIMARY KEY); CREATE TABLE one (id INTEGER PRIMARY KEY); INSERT INTO one VALUES (1)");
        String copy = "bin/millrace copy few.db out";
        assertThat(terminal.run(copy))
                .contains("Copied 1 row and 1 empty table")
                .doesNotContain("warning");

        terminal.run("rm -r out");

        assertThat(terminal.run(copy)).containsOnlyOnce("out lacks the files of an earlier run");
        assertThat(terminal.run(copy + " --fresh")).doesNotContain("warning");
        assertThat(folder.resolve("out/one.csv")).hasContent("id\n1");
    }

    @Test
    void a_source_that_may_not_list_its_input_fails_the_copy() throws IOException {
        HttpServer cluster = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        cluster.createContext("/", request -> {
            request.sendResponseHeaders(403, -1);
            request.close();
        });
        cluster.start();
        try {
            assertThat(failing("copy http://127.0.0.1:" + cluster.getAddress().getPort() + " refused.db"))
                    .containsPattern("FROM: nothing was read: .*403");
        } finally {
            cluster.stop(0);
        }
    }

    private static String get(String url) throws IOException {
        try (var body = URI.create(url).toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
