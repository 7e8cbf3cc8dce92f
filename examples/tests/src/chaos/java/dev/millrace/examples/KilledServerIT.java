package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.testing.FreePorts;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A server with a CSV source that follows a growing file and a JDBC sink with plain inserts. The server is killed with SIGKILL
 * at random moments while rows flow; after each start the table equals the file, and no task needs a restart by hand. {@code
 * -Dmillrace.chaos.seed} and {@code -Dmillrace.chaos.kills} set the moments and their number.
 */
@Tag("chaos")
class KilledServerIT {

    private static final int KILLS = Integer.getInteger("millrace.chaos.kills", 30);
    private static final long SEED = Long.getLong("millrace.chaos.seed", System.nanoTime());
    private static final int LIFE_MS_MAX = 2_500;
    private static final int ROWS_AT_ONCE_MAX = 2_000;
    private static final Duration BETWEEN_APPENDS = Duration.ofMillis(20);

    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(60);
    private static final String READY = "millrace ready";
    private static final TopicPartition PARTITION = new TopicPartition("payments", 0);

    @TempDir
    Path folder;

    private final Random random = new Random(SEED);
    private final ObjectMapper json = new ObjectMapper();
    private final HttpClient http = HttpClient.newHttpClient();
    private long rows;
    private long sum;

    @Test
    @Timeout(3_600)
    void copies_each_row_of_a_file_into_a_table_once() throws Exception {
        Path file = Files.writeString(folder.resolve("payments.csv"), "id,amount,text\n");
        String url = "jdbc:h2:file:" + folder.resolve("payments");
        String broker = "127.0.0.1:" + FreePorts.next();
        String rest = "http://127.0.0.1:" + FreePorts.next();
        try (var server = new MillraceProcess(
                        folder.resolve("server.out"),
                        "server",
                        "--override",
                        "listeners=PLAINTEXT://" + broker,
                        "--override",
                        "http.listeners=" + rest,
                        "--override",
                        "log.dirs=" + folder.resolve("log"));
                var admin = Admin.create(Map.of("bootstrap.servers", broker))) {
            server.awaitPrinted(READY, 1);
            deploy(rest, file, url);
            int starts = 1;
            for (int kill = 1; kill <= KILLS; kill++) {
                long killAtNanos = System.nanoTime() + random.nextInt(LIFE_MS_MAX) * 1_000_000L;
                do {
                    append(file);
                } while (!server.endsWithin(BETWEEN_APPENDS) && System.nanoTime() < killAtNanos);
                server.killAndStartAgain();
                server.awaitPrinted(READY, ++starts);
                long recoveryMs = awaitEndOfFile(file, rest, admin, kill);
                assertThat(status(rest)).doesNotContain("FAILED");
                server.kill();
                assertThat(table(url))
                        .as("kill %d of seed %d", kill, SEED)
                        .isEqualTo(rows + " rows, " + rows + " ids up to " + (rows - 1) + ", sum " + sum);
                server.start();
                server.awaitPrinted(READY, ++starts);
                System.out.printf("seed %d kill %d: %,d rows, recovered in %,d ms%n", SEED, kill, rows, recoveryMs);
            }
        }
    }

    private void deploy(String rest, Path file, String url) throws Exception {
        put(
                rest + "/connectors/payments/config",
                Map.of(
                        "connector.class", "dev.millrace.connector.csv.CsvSourceConnector",
                        "input.path", file.toString(),
                        "follow", "true",
                        "topic", "payments",
                        "fields", "id,amount,text",
                        "field.id.type", "int64",
                        "field.amount.type", "decimal(2)"));
        put(
                rest + "/connectors/table/config",
                Map.of(
                        "connector.class", "dev.millrace.connector.jdbc.JdbcSinkConnector",
                        "connection.url", url,
                        "topics", "payments",
                        "quote.sql.identifiers", "never",
                        "auto.create", "true"));
    }

    private void put(String uri, Map<String, String> config) throws Exception {
        HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(URI.create(uri))
                        .header("Content-Type", "application/json")
                        .PUT(HttpRequest.BodyPublishers.ofString(json.writeValueAsString(config)))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    }

    /** Rows with cents, quotes and line breaks; a program that writes a file stops in the middle of a row, too. */
    private void append(Path file) throws IOException {
        int count = 1 + random.nextInt(ROWS_AT_ONCE_MAX);
        try (Writer writer = Files.newBufferedWriter(file, StandardOpenOption.APPEND)) {
            for (int i = 0; i < count; i++) {
                long cents = random.nextInt(1_000_000);
                writer.write(rows + "," + cents / 100 + "." + cents % 100 / 10 + cents % 10 + ",\"row " + rows);
                if (random.nextInt(1_000) == 0) {
                    writer.flush();
                }
                writer.write("\nof \"\"many\"\"\"\n");
                rows++;
                sum += cents;
            }
        }
    }

    /** @return how long it took, in milliseconds */
    private long awaitEndOfFile(Path file, String rest, Admin admin, int kill) throws IOException {
        long begin = System.nanoTime();
        String atEnd = "\"position\":" + Files.size(file);
        Awaitility.await("kill " + kill + " of seed " + SEED)
                .atMost(RECOVERY_TIMEOUT)
                .pollInterval(Duration.ofMillis(50))
                .untilAsserted(() -> {
                    assertThat(get(rest + "/connectors/payments/offsets")).contains(atEnd);
                    assertThat(lag(admin)).as(() -> status(rest)).isZero();
                });
        return (System.nanoTime() - begin) / 1_000_000;
    }

    /** Zero only when the last transaction has its end marker: sinks pass it, and it counts as a record here. */
    private static long lag(Admin admin) throws Exception {
        long end = admin.listOffsets(Map.of(PARTITION, OffsetSpec.latest()))
                .partitionResult(PARTITION)
                .get()
                .offset();
        OffsetAndMetadata committed = admin.listConsumerGroupOffsets("connect-table")
                .partitionsToOffsetAndMetadata()
                .get()
                .get(PARTITION);
        return committed == null ? end : end - committed.offset();
    }

    private static String table(String url) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(
                        "SELECT COUNT(*), COUNT(DISTINCT id), CAST(SUM(amount) * 100 AS BIGINT), MAX(id) FROM payments")) {
            result.next();
            return result.getLong(1) + " rows, " + result.getLong(2) + " ids up to " + result.getLong(4) + ", sum "
                    + result.getLong(3);
        }
    }

    private String status(String rest) {
        try {
            return json.readTree(get(rest + "/connectors?expand=status")).toPrettyString();
        } catch (IOException e) {
            return e.toString();
        }
    }

    private String get(String uri) throws IOException {
        try {
            return http.send(HttpRequest.newBuilder(URI.create(uri)).build(), HttpResponse.BodyHandlers.ofString())
                    .body();
        } catch (InterruptedException e) {
            throw new InterruptedIOException(e.toString());
        }
    }
}
