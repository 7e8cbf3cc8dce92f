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
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jdbi.v3.core.ConnectionException;
import org.jdbi.v3.core.Jdbi;

/** A server of MySQL or MariaDB on loopback, which stops with the JVM. Its user root has no password, and a given one no process. */
record ServerProcess(String scheme, int port, Process process, Callable<ServerProcess> again) implements AutoCloseable {

    private static final AtomicInteger DATABASES = new AtomicInteger();

    /** Returns the programs of this name on the path. */
    static Stream<Path> programs(String name) {
        return Stream.concat(Stream.of(System.getenv("PATH").split(File.pathSeparator)), Stream.of("/usr/sbin"))
                .map(folder -> Path.of(folder, name))
                .filter(Files::isExecutable);
    }

    /**
     * Starts a server in a new folder. Each command is a program with its own options.
     *
     * @param installer fills the folder first; empty if the server needs none
     */
    static ServerProcess start(String scheme, List<String> installer, List<String> server) {
        try {
            Path folder = Files.createTempDirectory("millrace-" + scheme);
            Files.createDirectory(folder.resolve("data"));
            if (!installer.isEmpty()) {
                int status = run(installer, folder).onExit().join().exitValue();
                assertThat(status).as(log(folder)).isZero();
            }
            int port = FreePorts.next();
            List<String> command = new ArrayList<>(server);
            command.addAll(
                    List.of("--port=" + port, "--bind-address=127.0.0.1", "--socket=" + folder.resolve("socket")));
            return start(scheme, port, command, folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ServerProcess start(String scheme, int port, List<String> command, Path folder) throws IOException {
        Process process = run(command, folder);

        Thread hook = new Thread(() -> stop(process, folder));
        Runtime.getRuntime().addShutdownHook(hook);
        ServerProcess started = new ServerProcess(scheme, port, process, () -> {
            Runtime.getRuntime().removeShutdownHook(hook);
            return start(scheme, port, command, folder);
        });
        await().atMost(Duration.ofSeconds(60))
                .failFast(() -> {
                    assertThat(process.isAlive()).as(log(folder)).isTrue();
                })
                .ignoreException(ConnectionException.class)
                .until(() -> {
                    Jdbi.open(started.url("")).close();
                    return true;
                });
        return started;
    }

    /** Ends the server, and returns a new one on its folder and port. */
    ServerProcess restart(boolean crashes) throws Exception {
        signal(crashes ? "KILL" : "TERM");
        process.waitFor();
        return again.call();
    }

    /** Returns the URL of a new, empty database. */
    String newDatabase() {
        String name = "test" + ProcessHandle.current().pid() + "x" + DATABASES.incrementAndGet();
        Jdbi.create(url("")).useHandle(server -> server.execute("CREATE DATABASE " + name));
        return url(name);
    }

    /** MariaDB's driver takes the scheme mysql only with a permission, which the connectors add themselves. */
    String url(String database) {
        return "jdbc:" + scheme + "://127.0.0.1:" + port + "/" + database + "?user=root"
                + (scheme.equals("mysql") ? "&permitMysqlScheme=true" : "");
    }

    /** Stops the process until the result is closed. */
    AutoCloseable pause() throws Exception {
        signal("STOP");
        return () -> signal("CONT");
    }

    private void signal(String name) throws Exception {
        assertThat(new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                        .start()
                        .waitFor())
                .isZero();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    private static Process run(List<String> program, Path folder) throws IOException {
        List<String> command = new ArrayList<>(program);
        command.addAll(
                1,
                List.of(
                        "--no-defaults",
                        "--user=" + System.getProperty("user.name"),
                        // A starting server deletes the temporary tables in this folder, also those of others.
                        "--tmpdir=" + folder,
                        "--datadir=" + folder.resolve("data")));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
    }

    private static String log(Path folder) throws IOException {
        return Files.readString(folder.resolve("log"));
    }

    private static void stop(Process server, Path folder) {
        server.destroyForcibly().onExit().join();
        try (Stream<Path> files = Files.walk(folder)) {
            files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
