package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.TestSink.record;
import static org.apache.kafka.connect.data.Schema.INT64_SCHEMA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.millrace.connector.jdbc.database.ConnectionConfig;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sink.config.JdbcSinkConfig;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.apache.kafka.common.config.ConfigException;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class DatabaseTest {

    @TempDir
    Path folder;

    private Map<String, String> settings(String url) {
        return Map.of("name", "warehouse", "connection.url", url, "connection.attempts", "1", "auto.create", "true");
    }

    private String file() {
        return "jdbc:h2:" + folder.resolve("shop");
    }

    /** An interrupt closes the file that a thread writes to, and H2 then closes the database for all its connections. */
    @Test
    void stays_open_for_others_when_the_worker_interrupts_a_task() {
        JdbcSinkTask interrupted = Worker.strict().start(settings(file()), TestSink.PARTITION);
        try (Handle other = Jdbi.open(file())) {
            Thread.currentThread().interrupt();
            interrupted.put(List.of(record(0, "id", INT64_SCHEMA, 1L)));
            assertThat(Thread.interrupted()).isTrue();
            assertThat(other.createQuery("SELECT \"id\" FROM \"orders\"")
                            .mapTo(long.class)
                            .list())
                    .containsExactly(1L);
            interrupted.stop();
        }
    }

    @Test
    void in_memory_lasts_as_long_as_the_task() {
        Database database = Database.connect(new JdbcSinkConfig(settings("jdbc:h2:mem:")).connection());
        database.run(handle -> handle.execute("CREATE TABLE t (id INT)"));
        assertThat(database.<Integer>call(handle -> handle.execute("INSERT INTO t VALUES (1)")))
                .isEqualTo(1);
        database.close();
    }

    @Test
    void is_tried_again_at_the_start_while_another_process_has_it_open() throws IOException {
        FileChannel other =
                FileChannel.open(folder.resolve("shop.mv.db"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        assertThat(other.lock()).isNotNull();
        Logger logger = Logger.getLogger(Database.class.getName());
        Handler closing = closingAtFirstRecord(other);
        logger.addHandler(closing);
        Map<String, String> settings = new HashMap<>(settings(file()));
        settings.put("connection.attempts", "2");
        settings.put("connection.backoff.ms", "0");
        try {
            JdbcSinkTask task = Worker.strict().start(settings, TestSink.PARTITION);
            assertThat(other.isOpen()).isFalse();
            task.put(List.of(record(0, "id", INT64_SCHEMA, 1L)));
            task.stop();
        } finally {
            logger.removeHandler(closing);
            other.close();
        }
    }

    /** The sink logs that it tries again. */
    private static Handler closingAtFirstRecord(FileChannel channel) {
        return new Handler() {
            @Override
            public void publish(LogRecord record) {
                try {
                    channel.close();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
    }

    /** H2 keeps WRITE_DELAY in the database, wherever it is set. */
    @Test
    void keeps_no_setting_of_the_sink() {
        List<String> before = settingsKept();
        JdbcSinkTask task = Worker.strict().start(settings(file()), TestSink.PARTITION);
        task.put(List.of(record(0, "id", INT64_SCHEMA, 1L)));
        task.stop();
        assertThat(settingsKept()).isEqualTo(before);
    }

    private List<String> settingsKept() {
        try (Handle admin = Jdbi.open(file())) {
            return admin.createQuery("SCRIPT NODATA")
                    .map((row, context) -> row.getString(1))
                    .filter(statement -> statement.startsWith("SET "))
                    .list();
        }
    }

    /** H2 finds a commit at the file's end by itself, one in a gap by the file's header. Without retention there are gaps soon. */
    @Test
    void has_each_commit_in_its_file_where_that_has_gaps() throws IOException {
        JdbcSinkTask task = Worker.strict().start(settings(file() + ";RETENTION_TIME=0"), TestSink.PARTITION);
        for (long id = 0; id < 100; id++) {
            task.put(List.of(record(id, "id", INT64_SCHEMA, id)));
            Path copy = folder.resolve("copy" + id + ".mv.db"); // As a killed process leaves it.
            Files.copy(folder.resolve("shop.mv.db"), copy);
            try (Handle left = Jdbi.open("jdbc:h2:" + folder.resolve("copy" + id))) {
                assertThat(left.createQuery("SELECT MAX(\"id\") FROM \"orders\"")
                                .mapTo(long.class)
                                .one())
                        .isEqualTo(id);
            }
            Files.delete(copy);
        }
        task.stop();
    }

    @Test
    void has_each_commit_in_its_file_for_a_user_without_administrator_rights() throws IOException {
        try (Handle admin = Jdbi.open(file(), "sa", "a")) {
            admin.execute("CREATE USER clerk PASSWORD 'c'");
            admin.execute("CREATE SCHEMA sales AUTHORIZATION clerk");
            String url = file() + ";SCHEMA=SALES;USER=clerk;PASSWORD=c";
            JdbcSinkTask task = Worker.strict().start(settings(url), TestSink.PARTITION);
            task.put(List.of(record(0, "id", INT64_SCHEMA, 1L)));
            Files.copy(folder.resolve("shop.mv.db"), folder.resolve("copy.mv.db")); // As a killed process leaves it.
            task.stop();
        }
        try (Handle left = Jdbi.open("jdbc:h2:" + folder.resolve("copy"), "sa", "a")) {
            assertThat(left.createQuery("SELECT \"id\" FROM sales.\"orders\"")
                            .mapTo(long.class)
                            .list())
                    .containsExactly(1L);
        }
    }

    @Test
    void is_opened_again_after_the_connection_broke() {
        Database database = Database.connect(new JdbcSinkConfig(settings(file())).connection());
        database.run(handle -> handle.execute("CREATE TABLE t (id INT)"));
        database.run(handle -> handle.getConnection().close());
        assertThat(database.<Integer>call(handle -> handle.execute("INSERT INTO t VALUES (1)")))
                .isEqualTo(1);
        database.close();
    }

    @Test
    void serves_a_user_without_administrator_rights() {
        try (Handle admin = Jdbi.open(file(), "sa", "a")) {
            admin.execute("CREATE USER clerk PASSWORD 'c'");
            admin.execute("CREATE SCHEMA sales AUTHORIZATION clerk");
        }
        String url = file() + ";SCHEMA=SALES;USER=clerk;PASSWORD=c";
        JdbcSinkTask task = Worker.strict().start(settings(url), TestSink.PARTITION);
        task.put(List.of(record(0, "id", INT64_SCHEMA, 1L)));
        try (Handle admin = Jdbi.open(file(), "sa", "a")) {
            assertThat(admin.createQuery("SELECT \"id\" FROM sales.\"orders\"")
                            .mapTo(long.class)
                            .list())
                    .containsExactly(1L);
        }
        task.stop();
    }

    @Test
    void shows_no_password_of_its_url() {
        Jdbi.open(file(), "sa", "right").close();
        for (String url : List.of(
                file() + ";USER=sa;PASSWORD=s3cret",
                file() + ";USER=sa;PASSWORD=s3cret;NO_SUCH_SETTING=1",
                "jdbc:h2:nowhere;PASSWORD=s3cret",
                "jdbc:h2:tcp:;PASSWORD=s3cret",
                "jdbc:oracle:thin:joe/s3cret@db:1521/shop",
                PostgresServer.newDatabase().replace("/test", "/missing") + "&password=s3cret",
                PostgresServer.newDatabase().replace("//", "//joe:s3cret@").replace("?user=postgres", ""),
                "jdbc:postgresql://joe:s3cret@",
                "jdbc:sqlite:/no/such/folder?password=s3cret",
                "joe:s3cret@db")) {
            Throwable failure = catchThrowable(() -> Worker.strict().start(settings(url), TestSink.PARTITION));
            StringWriter trace = new StringWriter();
            failure.printStackTrace(new PrintWriter(trace));
            assertThat(trace.toString()).contains("connection.url: ").doesNotContain("s3cret");
        }
    }

    @Test
    void refuses_a_url_that_runs_sql() {
        for (String setting : List.of(
                "INIT=CREATE TABLE x(i INT)",
                "init=RUNSCRIPT FROM 'x.sql'",
                "\\INIT=SELECT 1",
                "LOCK_TIMEOUT=CSVWRITE('x.csv', 'SELECT 1')",
                "DATABASE_EVENT_LISTENER='x.Y'")) {
            assertThatThrownBy(() -> new JdbcSinkConnector().start(settings("jdbc:h2:mem:;" + setting)))
                    .isInstanceOf(ConfigException.class)
                    .hasMessageStartingWith("connection.url: ")
                    .hasMessageContaining(" in the URL can run code or open files; leave it out, or allow it");
        }
    }

    @Test
    void runs_sql_of_a_url_when_the_jvm_allows_it() {
        System.setProperty(ConnectionConfig.ALLOW_CODE, "true");
        try (Database database = Database.connect(
                new JdbcSinkConfig(settings("jdbc:h2:mem:;INIT=CREATE TABLE t(i INT)\\;CREATE TABLE u(i INT)"))
                        .connection())) {
            assertThat(database.<Integer>call(handle -> handle.execute("INSERT INTO u VALUES (1)")))
                    .isEqualTo(1);
        } finally {
            System.clearProperty(ConnectionConfig.ALLOW_CODE);
        }
    }
}
