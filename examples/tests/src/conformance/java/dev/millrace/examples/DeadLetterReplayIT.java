package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.connect.worker.deadletter.DeadLetterRequests;
import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.config.ServerConfig;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.h2.tools.Server;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replays into the JDBC sink, which skips the offsets that it has stored. The table has no key, so a duplicate would show. */
@Tag("chaos")
class DeadLetterReplayIT {

    @TempDir
    Path folder;

    private MillraceServer start() {
        return MillraceServer.start(ServerConfig.of(
                Map.of(
                        "log.dirs",
                        folder.resolve("log").toString(),
                        "listeners",
                        "PLAINTEXT://127.0.0.1:0",
                        "http.listeners",
                        "http://127.0.0.1:0",
                        "group.initial.rebalance.delay.ms",
                        "0",
                        "connect.plugin.path",
                        BuiltCheckout.PLUGIN_PATH),
                Map.of()));
    }

    private static void produce(MillraceServer server, int from, int to) {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of(
                        "bootstrap.servers", server.bootstrapServers(), "max.in.flight.requests.per.connection", 1),
                new StringSerializer(),
                new StringSerializer())) {
            IntStream.range(from, to)
                    .forEach(id -> producer.send(new ProducerRecord<>("orders", "{\"id\":" + id + "}")));
        }
    }

    private static void awaitRows(Statement sql, int rows) {
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            try (ResultSet counts = sql.executeQuery("SELECT COUNT(*), COUNT(DISTINCT id) FROM orders")) {
                counts.next();
                assertThat(List.of(counts.getInt(1), counts.getInt(2))).containsOnly(rows);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void one_refused_row_of_3000_is_written_once_after_the_fix(boolean withHeaders) throws SQLException {
        // The plugin has its own copy of H2, so it reaches the test's database over a socket.
        Server h2 = Server.createTcpServer("-tcpPort", "0").start();
        String name = "mem:" + folder.getFileName();
        try (Connection database = DriverManager.getConnection("jdbc:h2:" + name, "sa", "")) {
            replay(database, "jdbc:h2:tcp://127.0.0.1:" + h2.getPort() + "/" + name, withHeaders);
        } finally {
            h2.stop();
        }
    }

    private void replay(Connection database, String url, boolean withHeaders) throws SQLException {
        Map<String, String> config = new HashMap<>(Map.of(
                "connector.class",
                "dev.millrace.connector.jdbc.JdbcSinkConnector",
                "connection.url",
                url,
                "connection.user",
                "sa",
                "exactly.once",
                "true",
                "quote.sql.identifiers",
                "never",
                "value.converter",
                "org.apache.kafka.connect.json.JsonConverter",
                "value.converter.schemas.enable",
                "false",
                "consumer.override.max.poll.records",
                "3000",
                "errors.tolerance",
                "all",
                "errors.deadletterqueue.topic.name",
                "dlq"));
        config.put("errors.deadletterqueue.context.headers.enable", Boolean.toString(withHeaders));
        config.put(withHeaders ? "topics.regex" : "topics", "orders");
        try (Statement sql = database.createStatement()) {
            sql.execute("CREATE TABLE orders (id BIGINT, CONSTRAINT strict CHECK (id <> 1717))");
            try (MillraceServer server = start()) {
                produce(server, 0, 3_000);
                server.connectWorker().put("table", config);
                awaitRows(sql, 2_999);
                var letters = new DeadLetterRequests(server.connectWorker());
                assertThat(letters.list("table", true, 10, null).letters()).hasSize(1);

                sql.execute("ALTER TABLE orders DROP CONSTRAINT strict");
                assertThat(letters.replay("table", Set.of(), 10, topic -> {}).replayed())
                        .isOne();
                awaitRows(sql, 3_000);
            }
            try (MillraceServer server = start()) {
                assertThat(new DeadLetterRequests(server.connectWorker())
                                .replay("table", Set.of(), 10, topic -> {})
                                .replayed())
                        .isZero();
                produce(server, 3_000, 3_001);
                awaitRows(sql, 3_001);
            }
        }
    }
}
