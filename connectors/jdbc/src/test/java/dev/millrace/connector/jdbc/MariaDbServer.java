package dev.millrace.connector.jdbc;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;

/**
 * A MariaDB server for the tests of this JVM, if this machine has the program (Debian's package mariadb-server-core); tests
 * that ask for a database are skipped where it has not.
 */
public final class MariaDbServer {

    private static final String SCHEME = "mariadb";

    /** The port of a local server to use instead, such as MySQL. Its user root has no password. */
    private static final Integer GIVEN_PORT = Integer.getInteger("millrace.mysql.port");

    private MariaDbServer() {}

    private static final class Started {
        // An empty folder and no accounts: mariadb-install-db needs programs of other packages.
        static final ServerProcess SERVER = GIVEN_PORT == null
                ? ServerProcess.start(
                        SCHEME, List.of(), List.of(program("mariadbd").orElseThrow(), "--skip-grant-tables"))
                : new ServerProcess(SCHEME, GIVEN_PORT, null, null);
    }

    /** Returns the URL of a new, empty database; the user is in it, and needs no password. */
    public static String newDatabase() {
        Assumptions.assumeTrue(
                GIVEN_PORT != null || program("mariadbd").isPresent(),
                "no mariadbd on this machine; Debian has it in mariadb-server-core");
        return Started.SERVER.newDatabase();
    }

    /** Starts a further server that has accounts and system tables, and returns the URL of its database {@code test}. */
    static String newInstalledServer(String... options) {
        return installed(options).url("test");
    }

    static ServerProcess installed(String... options) {
        Assumptions.assumeTrue(
                program("mariadb-install-db").isPresent() && program("mariadb").isPresent(),
                "no mariadb-install-db on this machine; Debian has it in mariadb-server");
        List<String> installer = List.of(
                program("mariadb-install-db").orElseThrow(),
                "--auth-root-authentication-method=normal",
                "--skip-name-resolve");
        List<String> server = new ArrayList<>(List.of(program("mariadbd").orElseThrow(), "--skip-name-resolve"));
        server.addAll(List.of(options));
        return ServerProcess.start(SCHEME, installer, server);
    }

    private static Optional<String> program(String name) {
        return ServerProcess.programs(name).map(Path::toString).findFirst();
    }
}
