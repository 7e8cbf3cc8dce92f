package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.testing.FreePorts;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jdbi.v3.core.ConnectionException;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Assumptions;

/**
 * A MariaDB server for the tests of this JVM, if this machine has the program (Debian's package mariadb-server-core); tests
 * that ask for a database are skipped where it has not.
 */
public final class MariaDbServer {

    private static final AtomicInteger DATABASES = new AtomicInteger();

    /** The port of a local server to use instead, such as MySQL. Its user root has no password. */
    private static final Integer GIVEN_PORT = Integer.getInteger("millrace.mysql.port");

    private MariaDbServer() {}

    private static final class Started {
        static final int PORT = GIVEN_PORT == null ? start(false) : GIVEN_PORT;
    }

    /** Returns the URL of a new, empty database; the user is in it, and needs no password. */
    public static String newDatabase() {
        Assumptions.assumeTrue(
                GIVEN_PORT != null || program("mariadbd").isPresent(),
                "no mariadbd on this machine; Debian has it in mariadb-server-core");
        String name = "test" + ProcessHandle.current().pid() + "x" + DATABASES.incrementAndGet();
        Jdbi.create(url(Started.PORT, "")).useHandle(server -> server.execute("CREATE DATABASE " + name));
        return url(Started.PORT, name);
    }

    /** Starts a further server that has accounts and system tables, and returns the URL of its database {@code test}. */
    static String newInstalledServer(String... options) {
        Assumptions.assumeTrue(
                program("mariadb-install-db").isPresent() && program("mariadb").isPresent(),
                "no mariadb-install-db on this machine; Debian has it in mariadb-server");
        return url(start(true, options), "test");
    }

    private static Optional<String> program(String name) {
        return Stream.concat(Stream.of(System.getenv("PATH").split(File.pathSeparator)), Stream.of("/usr/sbin"))
                .map(folder -> Path.of(folder, name))
                .filter(Files::isExecutable)
                .map(Path::toString)
                .findFirst();
    }

    private static String url(int port, String database) {
        return "jdbc:mariadb://127.0.0.1:" + port + "/" + database + "?user=root";
    }

    private static int start(boolean installed, String... options) {
        try {
            Path folder = Files.createTempDirectory("millrace-mariadb");
            int port = FreePorts.next();
            Path log = folder.resolve("mariadbd.log");
            String user = "--user=" + System.getProperty("user.name");
            String data = "--datadir=" + Files.createDirectory(folder.resolve("data"));
            List<String> command = new ArrayList<>(List.of(
                    program("mariadbd").orElseThrow(),
                    "--no-defaults",
                    user,
                    data,
                    "--port=" + port,
                    "--bind-address=127.0.0.1",
                    "--socket=" + folder.resolve("socket")));
            command.addAll(List.of(options));
            if (installed) {
                install(log, user, data);
                command.add("--skip-name-resolve");
            } else {
                // An empty folder and no accounts: mariadb-install-db needs programs of other packages.
                command.add("--skip-grant-tables");
            }
            Process server = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(server, folder)));
            await().atMost(Duration.ofSeconds(60))
                    .failFast(() -> {
                        assertThat(server.isAlive()).as(Files.readString(log)).isTrue();
                    })
                    .ignoreException(ConnectionException.class)
                    .until(() -> {
                        Jdbi.open(url(port, "")).close();
                        return true;
                    });
            return port;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void install(Path log, String user, String data) throws IOException {
        Process installer = new ProcessBuilder(
                        program("mariadb-install-db").orElseThrow(),
                        "--no-defaults",
                        "--auth-root-authentication-method=normal",
                        "--skip-name-resolve",
                        user,
                        data)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        assertThat(installer.onExit().join().exitValue())
                .as(Files.readString(log))
                .isZero();
    }

    private static void stop(Process server, Path folder) {
        server.destroyForcibly().onExit().join();
        try (Stream<Path> files = Files.walk(folder)) {
            files.sorted(java.util.Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
