package dev.millrace.connector.jdbc.source.log.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.jdbc.PostgresServer;
import java.sql.Connection;
import java.sql.DriverManager;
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
