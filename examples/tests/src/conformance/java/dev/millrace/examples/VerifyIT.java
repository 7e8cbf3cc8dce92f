package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.connector.jdbc.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** -Dseed draws other damage. */
@Tag("long")
class VerifyIT {

    private static final long SEED = Long.getLong("seed", 1);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    void names_and_repairs_random_damage_in_each_kind_of_target() throws Exception {
        try (var node = new ElasticsearchNode(folder);
                var terminal = new Terminal(folder)) {
            End source = End.create(End.Kind.POSTGRESQL, folder, node);
            Sql.execute(source.place(), Damage.TABLE);
            var random = new Random(SEED);
            Map<End, Damage> damages = new LinkedHashMap<>();
            var pipeline = new StringBuilder("name: shop\nsources:\n  db: " + source.asSink() + "\nsinks:\n");
            for (End.Kind kind : End.Kind.values()) {
                End target = End.create(kind, folder.resolve(kind.name()), node);
                damages.put(target, Damage.draw(random));
                pipeline.append("  " + kind + ": " + target.asSink() + "\n");
            }
            Files.writeString(folder.resolve("shop.yaml"), pipeline);
            node.awaitStart();
            assertThat(terminal.run("bin/millrace run shop.yaml --verify")).contains("shop has no difference");
            var items = new DrawnTable(
                    "",
                    "items",
                    List.of(
                            new DrawnTable.Column("id", DrawnTable.Type.WHOLE),
                            new DrawnTable.Column("note", DrawnTable.Type.TEXT),
                            new DrawnTable.Column("price", DrawnTable.Type.SCALE)),
                    1,
                    List.of());
            Map<End, List<List<String>>> right = new HashMap<>();
            for (var damage : damages.entrySet()) {
                right.put(damage.getKey(), damage.getKey().read(items));
                damage.getValue().doTo(damage.getKey());
            }

            String found = terminal.run(1, "bin/millrace verify shop.yaml" + Terminal.FREE_PORTS);

            damages.forEach((target, damage) -> damage.lines()
                    .forEach(line -> assertThat(found)
                            .containsPattern("(?m)^shop-" + target.kind() + ": .*items.*: " + line + "$")));
            assertThat(found).contains("shop has " + 5 * damages.size() + " differences");
            assertThat(terminal.run("bin/millrace verify shop.yaml --repair --yes" + Terminal.FREE_PORTS))
                    .contains("shop is repaired");
            for (var rows : right.entrySet()) {
                assertThat(rows.getKey().read(items))
                        .as("%s", rows.getKey().kind())
                        .hasSize(Damage.ROWS)
                        .containsExactlyInAnyOrderElementsOf(rows.getValue());
            }
        }
    }

    /** The history has no key, so the mirror compares it beside the log. */
    @Test
    void tells_lost_rows_from_those_on_their_way_under_pgbench() throws IOException {
        try (var terminal = new Terminal(folder);
                var source = new PostgresSource(terminal, PostgresSource.RELEASE_15)) {
            String pgbench =
                    PostgresSource.RELEASE_15 + "/pgbench '" + source.url().substring("jdbc:".length()) + "' ";
            terminal.run(pgbench + "-i");
            Sql.execute(source.url(), "DELETE FROM pgbench_accounts WHERE aid > 20000");
            String target = PostgresServer.newDatabase();
            Files.writeString(folder.resolve("bank.yaml"), """
                    name: bank
                    sources:
                      db: {url: "%s", mirror: true, follow: true, every: 6s}
                    sinks:
                      copy: {url: "%s"}
                    """.formatted(source.url(), target));
            Command load = terminal.start(pgbench + "-n -R 100 -T 3600");
            var nodes = new PipelineNodes(terminal, "bank.yaml", 1);
            await().until(() -> !nodes.series("millrace_mirror_halted").isEmpty());

            assertThat(terminal.run("bin/millrace verify bank" + nodes.url(0)))
                    .contains("in 4 tables, no difference", "bank has no difference");

            Sql.execute(
                    target,
                    "DELETE FROM pgbench_history WHERE mtime = (SELECT min(mtime) FROM pgbench_history); INSERT INTO pgbench_tellers VALUES (99)");
            assertThat(terminal.run("bin/millrace verify bank --repair --yes" + nodes.url(0)))
                    .contains("extra tid=99", "pgbench_history: missing", "it had 2\n");
            load.stop();
            for (String query : List.of(
                    "SELECT * FROM pgbench_history ORDER BY mtime", "SELECT * FROM pgbench_tellers ORDER BY tid")) {
                await().untilAsserted(
                                () -> assertThat(Sql.rows(target, query)).isEqualTo(Sql.rows(source.url(), query)));
            }
        }
    }

    @Test
    void neither_a_repair_nor_a_reload_deletes_the_rows_that_row_level_security_has_hidden() throws IOException {
        String source = PostgresServer.newDatabase();
        String target = PostgresServer.newDatabase();
        Sql.execute(
                source,
                "CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1), (2), (3); CREATE ROLE verifier LOGIN; GRANT SELECT ON t TO verifier");
        Files.writeString(
                folder.resolve("shop.yaml"), """
                name: shop
                sources:
                  db: {url: "%s", mirror: true, follow: true, every: 1s}
                sinks:
                  copy: {url: "%s"}
                """.formatted(source.replace("user=postgres", "user=verifier"), target));
        // A run would end at the mirror's refusal.
        try (var server = new LocalServer(folder)) {
            server.run("apply --wait 0 " + folder.resolve("shop.yaml"));
            await().ignoreExceptions()
                    .until(() -> Sql.rows(target, "SELECT * FROM t").size() == 3);
            // A deletion arrives only after a whole comparison.
            Sql.execute(source, "DELETE FROM t WHERE id = 3");
            await().until(() -> Sql.rows(target, "SELECT * FROM t").size() == 2);
            Sql.execute(source, "ALTER TABLE t ENABLE ROW LEVEL SECURITY; CREATE POLICY one ON t USING (id = 1)");
            await().untilAsserted(
                            () -> assertThat(server.run("describe shop")).contains("row-level security now applies"));

            for (String command : List.of("verify shop --repair", "reload shop")) {
                assertThat(server.run(1, command + " --yes")).contains("row-level security now applies to db.t");
            }
            assertThat(Sql.rows(target, "SELECT * FROM t")).hasSize(2);
        }
    }
}
