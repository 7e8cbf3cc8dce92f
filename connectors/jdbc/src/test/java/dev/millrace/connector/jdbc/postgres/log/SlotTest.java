package dev.millrace.connector.jdbc.postgres.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.connector.jdbc.PostgresServer;
import dev.millrace.testing.Patience;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class SlotTest {

    @Test
    void its_stream_outlasts_a_silence_beyond_the_timeout_of_queries() throws Exception {
        try (Connection connection = DriverManager.getConnection(PostgresServer.newDatabase()
                + "&replication=database&preferQueryMode=simple&assumeMinServerVersion=13")) {
            new Queries(connection).run("CREATE_REPLICATION_SLOT quiet TEMPORARY LOGICAL pgoutput");
            connection.setNetworkTimeout(Runnable::run, 50);
            try {
                assertThat(SlotStream.start(connection, "quiet", "quiet", 0).poll(500))
                        .isInstanceOf(Message.Progress.class);
            } finally {
                connection.abort(Runnable::run);
            }
        }
    }

    @Test
    void its_drop_waits_for_the_end_of_its_session() throws Exception {
        String url = PostgresServer.newDatabase();
        try (Connection dropper = DriverManager.getConnection(url)) {
            var drop = new FutureTask<>(new Slot(new Queries(dropper), "held")::drop);
            try (Connection holder = DriverManager.getConnection(url)) {
                var sql = new Queries(holder);
                sql.run("SELECT pg_create_logical_replication_slot('held', 'pgoutput', true)");
                new Thread(drop).start();
                await().until(
                                () -> drop.isDone()
                                        || sql.holds(
                                                "'PgSleep' IN (SELECT wait_event FROM pg_stat_activity WHERE datname = current_database())"));
            }

            assertThat(drop).succeedsWithin(Patience.LIMIT);
        }
    }

    @Test
    void its_loss_names_the_idle_timeout_of_postgres_18() throws Exception {
        try (Connection connection = DriverManager.getConnection(PostgresServer.newDatabase())) {
            var sql = new Queries(connection);
            sql.run("""
                    CREATE TEMPORARY VIEW pg_replication_slots (slot_name, wal_status, restart_lsn, invalidation_reason)
                    AS VALUES ('idle', 'lost', '0/1', 'idle_timeout')""");

            assertThat(new Slot(sql, "idle").loss(0)).endsWith("(idle_replication_slot_timeout)");
        }
    }
}
