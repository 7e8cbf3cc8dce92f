package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.millrace.testing.Sample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** A mirror of a PostgreSQL primary with a standby. */
@Tag("long")
@ParameterizedClass
@MethodSource("releases")
class StandbyIT {

    private static final String PIPELINE = """
        name: replica
        sources:
          shop: {url: "%s", mirror: true, follow: true, publication: analytics, failover: %s}
        sinks:
          copy: {url: "%s"}
        """;

    private static final String READ_AGAIN = "All tables are read again";

    @Parameter
    int release;

    @TempDir
    Path folder;

    private Terminal terminal;
    private PostgresSource servers;
    private LocalServer millrace;
    private String target;

    static List<Integer> releases() {
        return Sample.isWhole() ? List.of(16, 17, 18) : List.of(18);
    }

    @BeforeEach
    void start() throws IOException {
        terminal = new Terminal(folder);
        target = "jdbc:sqlite:" + folder.resolve("copy.db");
        servers = new PostgresSource(terminal, PostgresSource.release(release));
        Sql.execute(servers.url(0), """
            CREATE TABLE orders (id int PRIMARY KEY); INSERT INTO orders VALUES (1); CREATE PUBLICATION analytics FOR ALL TABLES;
            ALTER SYSTEM SET hot_standby_feedback = on""");
        servers.addStandby();
        millrace = new LocalServer(folder);
    }

    @AfterEach
    void stop() throws IOException {
        try (var commands = terminal;
                var databases = servers;
                var server = millrace) {}
    }

    private void mirror(String url, boolean failover) throws IOException {
        Path file = Files.writeString(folder.resolve("replica.yaml"), PIPELINE.formatted(url, failover, target));
        millrace.run("apply --wait=0 " + file);
        await().ignoreExceptions().until(() -> {
            Sql.rows(servers.url(0), "SELECT pg_log_standby_snapshot()");
            return Sql.rows(target, "SELECT * FROM orders").size() == 1;
        });
    }

    private void awaitCopyOfSlot() {
        await().until(() -> {
            Sql.execute(servers.url(1), "SELECT pg_sync_replication_slots()");
            return !Sql.rows(servers.url(1), "SELECT 1 FROM pg_replication_slots WHERE synced AND NOT temporary")
                    .isEmpty();
        });
    }

    private void holdChangesForStandby() {
        Sql.execute(servers.url(0), "ALTER SYSTEM SET synchronized_standby_slots = 'standby'; SELECT pg_reload_conf()");
    }

    private void awaitOrders(Integer... ids) {
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(Sql.rows(target, "SELECT id FROM orders"))
                        .extracting(row -> row.get("id"))
                        .containsExactlyInAnyOrder((Object[]) ids));
    }

    private void awaitDescription(String part) {
        await().untilAsserted(() -> assertThat(millrace.run("describe replica")).contains(part));
    }

    @Test
    void an_absent_standby_holds_the_changes_back_and_a_promoted_one_continues() throws IOException {
        assumeTrue(release >= 17, "slots are copied from release 17 on");
        holdChangesForStandby();
        mirror(servers.url(), true);
        awaitCopyOfSlot();
        servers.stopStandby();
        Sql.execute(servers.url(0), "INSERT INTO orders VALUES (2)");
        awaitDescription("until a standby has read its slot standby");
        awaitOrders(1);
        servers.startStandby();
        awaitOrders(1, 2);

        servers.killPrimary();
        servers.promoteStandby();
        Sql.execute(servers.url(1), "INSERT INTO orders VALUES (3)");

        awaitOrders(1, 2, 3);
        assertThat(millrace.run("describe replica")).doesNotContain(READ_AGAIN);
    }

    @Test
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    void a_mirror_that_was_ahead_of_the_promoted_standby_says_so_and_compares() throws IOException {
        assumeTrue(release >= 17, "slots are copied from release 17 on");
        mirror(servers.url(), true);
        awaitCopyOfSlot();
        servers.stopStandby();
        Sql.execute(servers.url(0), "INSERT INTO orders VALUES (2)");
        awaitOrders(1, 2);

        servers.killPrimary();
        servers.startStandby();
        servers.promoteStandby();
        Sql.execute(servers.url(1), "INSERT INTO orders VALUES (3)");

        awaitOrders(1, 3);
        awaitDescription("the mirror was ahead of it");
    }

    @Test
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    void the_log_of_a_standby_is_read_while_that_has_a_primary_and_after_its_promotion() throws IOException {
        mirror(servers.url(1), false);
        Sql.execute(servers.url(0), "INSERT INTO orders VALUES (2)");
        awaitOrders(1, 2);
        assertThat(Sql.rows(servers.url(1), "SELECT 1 FROM pg_replication_slots WHERE active"))
                .hasSize(1);

        servers.killPrimary();
        awaitDescription("the standby is not connected to its primary");
        servers.promoteStandby();
        Sql.execute(servers.url(1), "INSERT INTO orders VALUES (3)");

        awaitOrders(1, 2, 3);
        assertThat(millrace.run("describe replica")).doesNotContain(READ_AGAIN);
    }
}
