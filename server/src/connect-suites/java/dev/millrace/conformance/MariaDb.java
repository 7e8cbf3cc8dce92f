package dev.millrace.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;

/** A MariaDB server with a binary log, from the programs on the PATH. */
final class MariaDb implements AutoCloseable {

    private final int port = Server.nextPort();
    private final Path folder = Folders.scratch("mariadb");
    private final Process server;

    MariaDb() throws IOException, InterruptedException {
        String data = "--datadir=" + folder.resolve("data");
        assertThat(start("mariadb-install-db", "--no-defaults", data, "--auth-root-authentication-method=normal")
                        .waitFor())
                .isZero();
        server = start(
                "mariadbd",
                "--no-defaults",
                data,
                "--user=" + System.getProperty("user.name"),
                "--bind-address=127.0.0.1",
                "--port=" + port,
                "--socket=socket",
                "--log-bin=binlog",
                "--binlog-format=ROW",
                "--server-id=1");
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
        Wait.until(() -> execute("select 1"));
    }

    private Process start(String... command) throws IOException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()))
                .start();
    }

    int port() {
        return port;
    }

    void execute(String sql) throws IOException, InterruptedException {
        assertThat(start("mariadb", "--no-defaults", "-h127.0.0.1", "-P" + port, "-uroot", "-e", sql)
                        .waitFor())
                .as(sql)
                .isZero();
    }

    @Override
    public void close() {
        server.destroyForcibly().onExit().join();
    }
}
