package dev.millrace.connector.jdbc;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * A PostgreSQL server for the tests of this JVM, from the binaries that Maven Central has. It starts with the first test that
 * asks for a database, which takes some two seconds, and stops with the JVM.
 *
 * <p>PostgreSQL refuses to run as root. The library then starts it with {@code unshare -U}, which needs user namespaces.
 */
public final class PostgresServer {

    private static final int KEPT = 4;
    private static final AtomicInteger DATABASES = new AtomicInteger();

    private PostgresServer() {}

    private static final class Started {

        static final EmbeddedPostgres SERVER = start();

        private static EmbeddedPostgres start() {
            // In its own folder, the library stops each old server whose file is not locked. A JVM loses that lock
            // when it starts a second server, and the tests of another JVM would then stop this one.
            File folder = new File(System.getProperty("java.io.tmpdir"), "postgres-" + UUID.randomUUID());
            try {
                return EmbeddedPostgres.builder()
                        .setDataDirectory(folder)
                        .setPGStartupWait(Duration.ofSeconds(60))
                        .setServerConfig("listen_addresses", "127.0.0.1")
                        .setServerConfig("unix_socket_directories", "")
                        .setServerConfig("wal_level", "logical")
                        .setServerConfig("max_replication_slots", "20")
                        .setLocaleConfig("locale", "C")
                        .start();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (IllegalStateException e) {
                throw new IllegalStateException(
                        "PostgreSQL does not start; as root it needs user namespaces: try 'unshare -U id'", e);
            }
        }
    }

    /** Returns the URL of a new, empty database; the user is in it, and needs no password. */
    public static String newDatabase() {
        String name = "test" + DATABASES.incrementAndGet();
        try (Handle server = Jdbi.open(url("postgres"))) {
            // Deleting the files of a hundred databases at the end would outlast the JVM's time to exit.
            server.execute("DROP DATABASE IF EXISTS test" + Math.max(0, DATABASES.get() - KEPT) + " WITH (FORCE)");
            server.execute("CREATE DATABASE " + name);
        }
        return url(name);
    }

    private static String url(String database) {
        return "jdbc:postgresql://127.0.0.1:" + Started.SERVER.getPort() + "/" + database + "?user=postgres";
    }
}
