package dev.millrace.connector.jdbc;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * A server of MySQL itself for the tests of this JVM, from the folder of {@code .ci/run} or from the path; tests that ask for
 * a database are skipped without one. The start takes some seconds, so they belong to the profile {@code long}.
 */
public final class MySqlServer {

    private MySqlServer() {}

    private static final class Started {
        static final ServerProcess SERVER = start();
    }

    /** Starts a further server. */
    static ServerProcess start(String... options) {
        String mysqld = assumeProgram();
        List<String> server =
                new ArrayList<>(List.of(mysqld, "--mysqlx=OFF", "--innodb-flush-method=nosync", "--sync-binlog=0"));
        server.addAll(List.of(options));
        return ServerProcess.start(
                "mysql", List.of(mysqld, "--initialize-insecure", "--innodb-flush-method=nosync"), server);
    }

    /** Returns the URL of a new, empty database; the user is in it, and needs no password. */
    public static String newDatabase() {
        assumeProgram();
        return Started.SERVER.newDatabase();
    }

    private static String assumeProgram() {
        Assumptions.assumeTrue(program().isPresent(), "no MySQL on this machine; conda-forge has it in mysql-server");
        return program().orElseThrow().toString();
    }

    /** MariaDB installs a link named mysqld beside its own program. */
    private static Optional<Path> program() {
        String cache = System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
        return Stream.concat(
                        Stream.of(Path.of(cache, "millrace-ci/mysql/bin/mysqld")), ServerProcess.programs("mysqld"))
                .filter(mysqld -> Files.isExecutable(mysqld) && !Files.exists(mysqld.resolveSibling("mariadbd")))
                .findFirst();
    }
}
