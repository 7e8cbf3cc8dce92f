package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.jdbc.PostgresServer;
import dev.millrace.testing.Sample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("long")
class MirrorIT {

    private static final String PIPELINE = """
            format: %s
            sources:
              shop: {url: "jdbc:sqlite:shop.db", mirror: true, follow: true, every: 1ms}
            jobs:
              sums: {source: Sums.java}
            sinks:
              copy:   {url: "jdbc:sqlite:copy.db", from: [shop.orders, shop.visits], where: amount > 0, select: {twice: value.amount * 2}}
              report: {url: "jdbc:sqlite:report.db", from: sums}
            """;

    private static final String JOB = """
            import dev.millrace.streams.*;
            import dev.millrace.streams.kstream.*;

            public class Sums implements Job {
                record Row(String country, long amount) {}

                public Topology build(JobContext context) {
                    var builder = new StreamsBuilder();
                    sum(builder.table("shop.orders", Long.class, Row.class), "ordered");
                    sum(builder.table("shop.visits", String.class, Row.class), "visited");
                    return builder.build();
                }

                private static <K> void sum(KTable<K, Row> rows, String topic) {
                    rows.groupBy((key, row) -> KeyValue.pair(row.country(), row))
                            .reduce((sum, row) -> new Row(sum.country(), sum.amount() + row.amount()),
                                    (sum, row) -> new Row(sum.country(), sum.amount() - row.amount()))
                            .toStream()
                            .to(topic);
                }
            }
            """;

    @TempDir
    Path folder;

    private String url(String database) {
        return "jdbc:sqlite:" + folder.resolve(database + ".db");
    }

    private void execute(String database, String script) {
        Sql.on(url(database))
                .useTransaction(handle -> handle.createScript(script).execute());
    }

    private List<Map<String, Object>> rows(String database, String table, String query) {
        boolean exists = !Sql.rows(url(database), "SELECT 1 FROM sqlite_master WHERE name = '" + table + "'")
                .isEmpty();
        return exists ? Sql.rows(url(database), query.formatted(table)) : List.of();
    }

    private void assertTargetsAreEqual() {
        Map.of("orders", "ordered", "visits", "visited").forEach((table, sums) -> {
            assertThat(rows("copy", table, "SELECT * FROM %s"))
                    .containsExactlyInAnyOrderElementsOf(
                            rows("shop", table, "SELECT *, amount * 2 twice FROM %s WHERE amount > 0"));
            assertThat(rows("report", sums, "SELECT country, amount FROM %s WHERE amount > 0"))
                    .containsExactlyInAnyOrderElementsOf(rows(
                            "shop", table, "SELECT country, sum(amount) amount FROM %s WHERE amount > 0 GROUP BY 1"));
        });
    }

    private void change(Random random) {
        for (String table : List.of("orders", "visits")) {
            execute("shop", """
                    DELETE FROM T WHERE rowid %% 7 = %d;
                    UPDATE T SET amount = (amount + 1) %% 3 WHERE rowid %% 5 = %d;
                    WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 60) INSERT INTO T (country, amount) SELECT 'C' || (i %% 4), i %% 3 FROM n;
                    """.formatted(random.nextInt(7), random.nextInt(5)).replace(" T ", " " + table + " "));
        }
    }

    /** The other tests of mirrors have Avro. */
    static List<String> formats() {
        return Sample.isWhole() ? List.of("avro", "json") : List.of("json");
    }

    @ParameterizedTest
    @MethodSource("formats")
    void filtered_copies_and_sums_follow_tables_with_and_without_a_key_through_a_kill(String format)
            throws IOException {
        try (var terminal = new Terminal(folder)) {
            Files.writeString(folder.resolve("shop.yaml"), PIPELINE.formatted(format));
            Files.writeString(folder.resolve("Sums.java"), JOB);
            execute(
                    "shop",
                    "CREATE TABLE orders (id INTEGER PRIMARY KEY, country TEXT, amount INTEGER); CREATE TABLE visits (country TEXT, amount INTEGER)");
            Random random = new Random(1);
            change(random);
            for (int start = 0; start < 2; start++) {
                try (Command run = terminal.start("bin/millrace run shop.yaml")) {
                    for (int round = 0; round < 3; round++) {
                        run.awaitResult(this::assertTargetsAreEqual);
                        change(random);
                    }
                }
            }
        }
    }

    @Test
    void a_copy_becomes_a_mirror_and_neither_an_unfinished_export_nor_a_whole_one_deletes_the_rows_of_others()
            throws IOException {
        try (var terminal = new Terminal(folder)) {
            String copy = "bin/millrace copy items.csv copy.db --key id";
            Path export = Files.writeString(folder.resolve("items.csv"), "id,name\n1,bolt\n2,nut\n3,washer\n");
            terminal.run(copy);
            execute("copy", "INSERT INTO items VALUES (9, 'by hand')");
            Files.writeString(export, "id,name\n4,pin\n3,washer\n1,long bolt\n");
            assertThat(terminal.run(copy + " --mirror")).contains("Copied 3 changes");
            assertThat(terminal.run(copy + " --mirror")).contains("No changes");

            Files.writeString(export, "id,name\n4,pin\n3,was");
            assertThat(terminal.run(1, copy + " --mirror")).contains("items.csv ends within a line");
            assertThat(rows("copy", "items", "SELECT name FROM %s ORDER BY id"))
                    .map(row -> row.get("name"))
                    .containsExactly("long bolt", "washer", "pin", "by hand");
        }
    }

    @Test
    void queries_and_checks_see_the_stored_topic_of_a_table_that_has_got_a_namesake() throws IOException {
        String shop = PostgresServer.newDatabase();
        Files.writeString(folder.resolve("tenants.yaml"), """
                name: tenants
                parallelism: 2
                sources:
                  shop: {url: "%1$s", mirror: true}
                  once: {url: "%1$s"}
                jobs:
                  total: {sql: SELECT sum(v) AS v FROM shop.t}
                sinks:
                  copy: {url: "jdbc:sqlite:copy.db", from: [shop, total]}
                  plain: {url: "jdbc:sqlite:plain.db", from: once}
                """.formatted(shop));
        try (var terminal = new Terminal(folder)) {
            String run = "bin/millrace run tenants.yaml" + Terminal.FREE_PORTS;
            Sql.execute(
                    shop,
                    "CREATE SCHEMA north; CREATE TABLE north.t (id int PRIMARY KEY, v int); INSERT INTO north.t VALUES (1, 5), (2, 6)");
            terminal.run(run);
            Sql.execute(shop, "CREATE TABLE public.t (code text PRIMARY KEY); INSERT INTO public.t VALUES ('a')");

            terminal.run("bin/millrace lint tenants.yaml");
            terminal.run(run + " --verify");

            for (String target : List.of("copy", "plain")) {
                assertThat(rows(target, "t", "SELECT v FROM %s")).hasSize(2);
                assertThat(rows(target, "public_t", "SELECT * FROM %s")).containsExactly(Map.of("code", "a"));
            }
            assertThat(rows("copy", "total", "SELECT v FROM %s")).containsExactly(Map.of("v", 11));
        }
    }

    @Test
    void a_table_that_gets_a_key_is_made_again() throws IOException {
        try (var terminal = new Terminal(folder)) {
            String copy = "bin/millrace copy shop.db copy.db --mirror";
            execute("shop", "CREATE TABLE t (id INTEGER); INSERT INTO t VALUES (1), (1)");
            terminal.run(copy);
            execute("shop", "DROP TABLE t; CREATE TABLE t (id INTEGER PRIMARY KEY); INSERT INTO t VALUES (1)");

            assertThat(terminal.run(copy)).contains("its source has another key");

            assertThat(rows("copy", "t", "SELECT * FROM %s")).hasSize(1);
            assertThat(rows("copy", "t_old", "SELECT * FROM %s")).hasSize(2);
        }
    }

    @Test
    void a_field_that_leaves_an_export_becomes_null_and_another_filter_removes_rows() throws IOException {
        try (var terminal = new Terminal(folder)) {
            String copy = "bin/millrace copy items.jsonl copy.db --key id --mirror --where ";
            Path export = Files.writeString(folder.resolve("items.jsonl"), "{\"id\":1}\n{\"id\":2,\"error\":7}\n");
            terminal.run(copy + "'value.id > 0'");
            Files.writeString(export, "{\"id\":1}\n{\"id\":2}\n");

            terminal.run(copy + "'id > 1'");

            assertThat(rows("copy", "items", "SELECT id, typeof(error) error FROM %s"))
                    .containsExactly(Map.of("id", 2, "error", "null"));
        }
    }
}
