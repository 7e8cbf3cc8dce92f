package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A standby that lacks the last commits is promoted under a running sink. */
@Tag("long")
class PostgresFailoverTest {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    Path folder;

    @Test
    void the_tables_are_exact_afterwards() throws IOException {
        start("primary").close();
        copy(folder.resolve("primary"), folder.resolve("standby"));
        try (EmbeddedPostgres primary = start("primary");
                EmbeddedPostgres standby = startStandby(primary);
                Handle promoted = Jdbi.open(standby.getJdbcUrl("postgres", "postgres"));
                Feed feed = new Feed(Worker.strict())) {
            IntStream.range(0, 13).forEach(id -> feed.add("busy", "id", id));
            IntStream.range(0, 10).forEach(id -> feed.add("quiet", "id", id).add("late", "id", id));
            String url = "jdbc:postgresql://127.0.0.1:%d,127.0.0.1:%d/postgres?user=postgres&targetServerType=primary"
                    .formatted(primary.getPort(), standby.getPort());
            feed.start(2, Map.of("name", "shop", "connection.url", url, "auto.create", "true"));
            feed.poll("busy", 5).poll("quiet", 5);
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .until(() -> ids(promoted, "quiet").size() == 5);
            promoted.execute("ALTER SYSTEM SET primary_conninfo = ''");
            promoted.execute("SELECT pg_reload_conf()");
            await().atMost(PATIENCE)
                    .until(() -> promoted.createQuery("SELECT pid FROM pg_stat_wal_receiver")
                            .mapTo(Integer.class)
                            .list()
                            .isEmpty());
            feed.poll("busy", 5).poll("quiet", 5).poll("late", 10);

            primary.close();
            promoted.execute("SELECT pg_promote(true, 120)");
            assertThat(ids(promoted, "busy")).hasSize(5);
            feed.poll("busy", 3).idle(5_000).drain();

            assertThat(ids(promoted, "busy")).isEqualTo(range(13));
            assertThat(ids(promoted, "quiet")).isEqualTo(range(10));
            assertThat(ids(promoted, "late")).isEqualTo(range(10));
        }
    }

    private EmbeddedPostgres start(String name) throws IOException {
        return EmbeddedPostgres.builder()
                .setDataDirectory(folder.resolve(name))
                .setCleanDataDirectory(false)
                .setPGStartupWait(PATIENCE)
                .setServerConfig("listen_addresses", "127.0.0.1")
                .setServerConfig("unix_socket_directories", "")
                .setLocaleConfig("locale", "C")
                .start();
    }

    private EmbeddedPostgres startStandby(EmbeddedPostgres primary) throws IOException {
        Files.createFile(folder.resolve("standby/standby.signal"));
        Files.writeString(
                folder.resolve("standby/postgresql.auto.conf"),
                "primary_conninfo = 'host=127.0.0.1 user=postgres port=" + primary.getPort() + "'\n",
                StandardOpenOption.APPEND);
        return start("standby");
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    private static List<Integer> ids(Handle database, String table) {
        return database.createQuery("SELECT id FROM " + table + " ORDER BY id")
                .mapTo(Integer.class)
                .list();
    }

    private static List<Integer> range(int count) {
        return IntStream.range(0, count).boxed().toList();
    }
}
