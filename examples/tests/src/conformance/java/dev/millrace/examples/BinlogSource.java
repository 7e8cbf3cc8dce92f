package dev.millrace.examples;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.millrace.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jdbi.v3.core.Jdbi;

/** A server of MariaDB or MySQL. It syncs its commits: after the crash of any other, a mirror reads all tables again. */
final class BinlogSource implements SourceServer {

    private final Terminal terminal;
    private final int port = FreePorts.next();
    private final String command;
    private Command server;

    private BinlogSource(Terminal terminal, String program) throws IOException {
        this.terminal = terminal;
        this.command = program
                + " --bind-address=127.0.0.1 --socket=socket --server-id=1 --log-bin=binlog"
                + " --max-binlog-size=4M --sync-binlog=1 --character-set-server=utf8mb4 --port="
                + port;
        start();
        Jdbi.create(url("")).useHandle(handle -> handle.execute("CREATE DATABASE shop"));
    }

    static BinlogSource mariaDb(Terminal terminal) throws IOException {
        String program = inNewFolder(terminal, Path.of("/usr/sbin/mariadbd"));
        terminal.run(program.replace("/usr/sbin/mariadbd", "mariadb-install-db")
                + " --auth-root-authentication-method=normal --skip-name-resolve");
        return new BinlogSource(terminal, program + " --skip-name-resolve --binlog-format=ROW");
    }

    static BinlogSource mySql(Terminal terminal) throws IOException {
        String program = inNewFolder(terminal, SourceServer.installed("mysql").resolve("mysqld"))
                + " --innodb-flush-method=nosync";
        terminal.run(program + " --initialize-insecure");
        return new BinlogSource(terminal, program + " --mysqlx=OFF --gtid-mode=ON --enforce-gtid-consistency=ON");
    }

    private static String inNewFolder(Terminal terminal, Path program) throws IOException {
        assumeTrue(Files.isExecutable(program), "no " + program + ": .ci/run installs it");
        // A starting server deletes the temporary tables in its folder, also those of others.
        return program + " --no-defaults --user=" + System.getProperty("user.name") + " --datadir="
                + Files.createDirectory(terminal.resolve("source")) + " --tmpdir="
                + Files.createDirectory(terminal.resolve("source-tmp"));
    }

    private void start() throws IOException {
        server = terminal.start(command);
        server.awaitOutput("ready for connections");
    }

    @Override
    public String url() {
        return url("shop");
    }

    private String url(String database) {
        return "jdbc:mariadb://127.0.0.1:" + port + "/" + database + "?user=root";
    }

    @Override
    public void restart(boolean crash) throws IOException {
        if (!crash) {
            server.stop();
        }
        server.close();
        start();
    }

    @Override
    public void close() {
        server.close();
    }
}
