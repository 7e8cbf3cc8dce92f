package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.TestSource.ids;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.connector.jdbc.source.JdbcSourceTask;
import java.net.URI;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The source and the writers that are no clients of the server: scheduled events and replication. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MariaDbBackgroundWritersTest {

    private String url;
    private Handle primary;

    @BeforeAll
    void startPrimary() {
        url = MariaDbServer.newInstalledServer("--server-id=1", "--log-bin=binlog", "--event-scheduler=ON");
        primary = SourceFixture.session(TestDatabase.MARIADB, url);
        primary.execute("create table orders (id int primary key, changed timestamp(6) not null)");
        primary.execute("create user reader@'127.0.0.1'");
        primary.execute("grant select on orders to reader@'127.0.0.1'");
    }

    @AfterAll
    void disconnect() {
        if (primary != null) {
            primary.close();
        }
    }

    @Test
    void waits_for_the_statement_of_a_scheduled_event() {
        try (TestSource source = new TestSource(url, "mode=timestamp", "timestamp.column.name=changed")) {
            source.start().readAll();
            primary.execute("do get_lock('gate', 0)");
            primary.execute("create event slow on schedule at now() do"
                    + " insert into orders select 1, now(6) from dual where get_lock('gate', 600)");
            awaitRow(primary, "select 1 from information_schema.processlist where state = 'User lock'");
            primary.execute("insert into orders values (2, now(6))");
            assertThat(source.readWhileHeldBack()).isEmpty();
            primary.execute("do release_lock('gate')");
            assertThat(ids(source.read(2))).containsExactly(1, 2);
        }
    }

    @Test
    void asks_for_a_delay_on_a_replica_only() {
        String replicaUrl = MariaDbServer.newInstalledServer("--server-id=2");
        try (Handle replica = SourceFixture.session(TestDatabase.MARIADB, replicaUrl)) {
            replica.execute("change master to master_host = '127.0.0.1', master_user = 'root', master_port = "
                    + URI.create(url.substring("jdbc:".length())).getPort());
            replica.execute("start slave");
            awaitRow(replica, "select 1 from mysql.tables_priv where user = 'reader'");
        }
        assertThat(warnings(url)).isEmpty();
        assertThat(warnings(replicaUrl))
                .singleElement()
                .asString()
                .contains("is a replica", "set timestamp.delay.interval.ms");
        assertThat(warnings(replicaUrl.replace("root", "reader"))).anyMatch(line -> line.contains("is a replica"));
        assertThat(warnings(replicaUrl, "timestamp.delay.interval.ms=60000")).isEmpty();
    }

    private static List<String> warnings(String url, String... settings) {
        try (LoggedWarnings warnings = new LoggedWarnings(JdbcSourceTask.class);
                TestSource source = new TestSource(url, "mode=timestamp", "timestamp.column.name=changed")) {
            source.set("timestamp.granularity=exact").set(settings).start().readAll();
            return warnings.lines();
        }
    }

    private static void awaitRow(Handle database, String query) {
        await().until(() -> database.select(query).mapToMap().findFirst().isPresent());
    }
}
