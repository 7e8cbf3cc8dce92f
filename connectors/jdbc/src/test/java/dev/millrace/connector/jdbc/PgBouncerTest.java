package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.TestSink.record;
import static org.apache.kafka.connect.data.Schema.INT32_SCHEMA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.testing.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.jdbi.v3.core.ConnectionException;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A connector shares the one connection of a pool with another program. */
@Tag("long")
class PgBouncerTest {

    private static final Path PROGRAM = Path.of("/usr/sbin/pgbouncer");
    private static final String LIMITS =
            "current_setting('lock_timeout') || ' ' || current_setting('idle_in_transaction_session_timeout')"
                    + " || ' ' || CAST(current_setting('TimeZone') = 'Asia/Tokyo' AS text)";

    @Test
    void its_limits_hold_in_its_own_transactions_only(@TempDir Path folder) throws IOException {
        assumeTrue(Files.isExecutable(PROGRAM), "no pgbouncer on this machine");
        try (TestSink sink = TestSink.on(TestDatabase.POSTGRESQL)) {
            sink.database.execute("CREATE TABLE orders (id INT, limits TEXT DEFAULT " + LIMITS + ")");
            int port = FreePorts.next();
            Process pooler = start(folder, URI.create(sink.url.substring("jdbc:".length())), port);
            try {
                String url = awaitUrl(port);
                sink.start(Worker.strict(), "connection.url", url, "db.timezone", "Asia/Tokyo")
                        .put(List.of(record(0, "id", INT32_SCHEMA, 1)));

                assertThat(sink.texts("SELECT limits FROM orders")).containsExactly("4s 8s true");
                String ofOthers = Jdbi.create(url)
                        .withHandle(other -> other.createQuery("SELECT " + LIMITS)
                                .mapTo(String.class)
                                .one());
                assertThat(ofOthers).isEqualTo("0 0 false");
            } finally {
                pooler.destroyForcibly().onExit().join();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"insert, COPY", "upsert, unnest"})
    void bulk_statements_pass_through_it_also_with_a_bad_row(String mode, String statement, @TempDir Path folder)
            throws IOException {
        assumeTrue(Files.isExecutable(PROGRAM), "no pgbouncer on this machine");
        try (TestSink sink = TestSink.on(TestDatabase.POSTGRESQL)) {
            sink.database.execute(
                    "CREATE TABLE orders (id INT PRIMARY KEY CHECK (id > 0), sql TEXT DEFAULT current_query())");
            int port = FreePorts.next();
            Process pooler = start(folder, URI.create(sink.url.substring("jdbc:".length())), port);
            try {
                sink.start(
                                Worker.tolerant(),
                                "connection.url",
                                awaitUrl(port),
                                "insert.mode",
                                mode,
                                "pk.mode",
                                "record_value")
                        .put(IntStream.range(0, 400)
                                .mapToObj(id -> record(id, "id", INT32_SCHEMA, id))
                                .toList());

                assertThat(sink.texts("SELECT sql FROM orders ORDER BY id"))
                        .hasSize(399)
                        .last()
                        .asString()
                        .contains(statement);
            } finally {
                pooler.destroyForcibly().onExit().join();
            }
        }
    }

    @Test
    void a_mirror_and_the_release_of_its_slot_leave_no_setting_and_no_lock(@TempDir Path folder) throws IOException {
        assumeTrue(Files.isExecutable(PROGRAM), "no pgbouncer on this machine");
        String direct = PostgresServer.newDatabase();
        int port = FreePorts.next();
        Process pooler = start(folder, URI.create(direct.substring("jdbc:".length())), port);
        try (TestSource source = mirror(direct);
                Handle other = Jdbi.open(awaitUrl(port))) {
            source.start().readUntil(records -> source.offsets.containsKey(Mirror.LOG));
            source.set("connection.url=" + awaitUrl(port), "mirror.log=false")
                    .start()
                    .readAll();

            assertThat(other.select("""
                    SELECT name FROM pg_settings WHERE source = 'session' AND name NOT IN ('TimeZone', 'DateStyle', 'application_name', 'client_encoding')
                    UNION SELECT locktype FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid()
                    UNION SELECT slot_name FROM pg_replication_slots WHERE database = current_database()""").mapTo(String.class).list()).isEmpty();
        } finally {
            pooler.destroyForcibly().onExit().join();
        }
    }

    @Test
    void a_mirror_compares_and_names_the_cause_when_the_pool_is_too_small_for_the_log(@TempDir Path folder)
            throws IOException {
        assumeTrue(Files.isExecutable(PROGRAM), "no pgbouncer on this machine");
        int port = FreePorts.next();
        Process pooler =
                start(folder, URI.create(PostgresServer.newDatabase().substring("jdbc:".length())), port, "session");
        try (TestSource source = mirror(awaitUrl(port));
                var warnings = new LoggedWarnings(JdbcSourceConnector.class)) {
            assertThat(LogFixture.words(source.start().readAll())).isEqualTo("1=a");
            assertThat(warnings.lines()).anyMatch(line -> line.contains("the pooler has no free connection"));
        } finally {
            pooler.destroyForcibly().onExit().join();
        }
    }

    private static TestSource mirror(String url) {
        Jdbi.create(url)
                .useHandle(shop ->
                        shop.execute("CREATE TABLE t (id int PRIMARY KEY, v text); INSERT INTO t VALUES (1, 'a')"));
        return new TestSource(
                url, "name=shop", "mode=auto", "pk.mode=auto", "poll.interval.ms=-1", "mirror.enable=true");
    }

    private static String awaitUrl(int port) {
        String url = "jdbc:postgresql://127.0.0.1:" + port + "/shop?user=postgres&prepareThreshold=0";
        await().atMost(Duration.ofMinutes(1))
                .ignoreException(ConnectionException.class)
                .untilAsserted(() -> Jdbi.open(url).close());
        return url;
    }

    private static Process start(Path folder, URI server, int port) throws IOException {
        return start(folder, server, port, "transaction");
    }

    private static Process start(Path folder, URI server, int port, String mode) throws IOException {
        // PgBouncer refuses to run as root.
        String user = System.getProperty("user.name").equals("root") ? "user = nobody" : "";
        Path settings = Files.writeString(folder.resolve("pgbouncer.ini"), """
                [databases]
                shop = host=127.0.0.1 port=%d dbname=%s user=postgres
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %d
                unix_socket_dir =
                auth_type = any
                pool_mode = %s
                default_pool_size = 1
                ignore_startup_parameters = extra_float_digits
                %s
                """.formatted(
                        server.getPort(), server.getPath().substring(1), port, mode, user));
        return new ProcessBuilder(PROGRAM.toString(), settings.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
    }
}
