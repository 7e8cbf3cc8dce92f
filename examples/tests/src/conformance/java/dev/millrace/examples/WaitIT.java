package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.jdbc.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes to a source, waits, and reads the target. */
@Tag("long")
class WaitIT {
    private static final int ROUNDS = 30;

    private static final String PIPELINE = """
        name: shop
        sources:
          shop: {url: "%s", mirror: true, follow: true, tables: [orders]}
        jobs:
          views: {sql: "CREATE VIEW total AS SELECT sum(amount) s FROM orders WHERE amount > 0"}
        sinks:
          copy: {url: "%s", from: [shop, views]}
        """;

    @Test
    void a_read_after_a_wait_has_the_write_and_a_paused_job_fails_the_wait(@TempDir Path folder) throws IOException {
        String source = PostgresServer.newDatabase();
        String target = PostgresServer.newDatabase();
        Sql.execute(source, "CREATE TABLE orders (id int PRIMARY KEY, amount int); CREATE TABLE other (id int)");
        Path file = Files.writeString(folder.resolve("shop.yaml"), PIPELINE.formatted(source, target));
        try (var millrace = new LocalServer(folder)) {
            millrace.run("apply " + file);
            for (int round = 1; round <= ROUNDS; round++) {
                Sql.execute(source, "INSERT INTO orders VALUES (" + round + ", 1)");
                assertThat(millrace.run("wait shop")).contains("2 tables have all changes.");
                assertThat(Sql.rows(target, "SELECT s::int FROM total"))
                        .flatMap(Map::values)
                        .containsExactly(round);
            }

            Sql.execute(source, "INSERT INTO other VALUES (1); INSERT INTO orders VALUES (0, 0)");
            millrace.run("wait shop --table total");
            assertThat(millrace.run(1, "wait shop --table totl")).contains("did you mean 'total'?");

            Sql.execute(source, "INSERT INTO orders VALUES (-1, 1)");
            Object lsn = Sql.rows(source, "SELECT pg_current_wal_insert_lsn()::text AS lsn")
                    .getFirst()
                    .get("lsn");
            millrace.run("wait shop --position " + lsn);
            assertThat(Sql.rows(target, "SELECT s::int FROM total"))
                    .flatMap(Map::values)
                    .containsExactly(ROUNDS + 1);
            assertThat(millrace.run(1, "wait shop --timeout 1 --position FF/0"))
                    .contains("shop-shop has read its log up to ");
            assertThat(millrace.run(1, "wait shop --position 0-1-5")).contains("of another kind of log");
            millrace.run("pause shop-views");
            assertThat(millrace.run(1, "wait shop")).contains("total is stopped: shop-views is paused");
            assertThat(millrace.run("wait shop --table orders")).contains("1 table has all changes.");
            millrace.run("delete shop");
        }
    }
}
