package dev.millrace.sql.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.millrace.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** PostgreSQL 18 with the time zone UTC, and text that sorts by code points. */
final class Postgres {

    private static final Path HOME = Path.of(
            System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache"),
            "millrace-ci",
            "postgresql-18");

    final Peer peer;
    private final Path folder;

    Postgres(Path folder) throws IOException, InterruptedException, SQLException {
        this(folder, "--locale-provider=builtin", "--builtin-locale=C.UTF-8");
    }

    /** Takes the two options of initdb for another default collation. */
    Postgres(Path folder, String provider, String locale) throws IOException, InterruptedException, SQLException {
        assumeTrue(Files.isDirectory(HOME), "no PostgreSQL in " + HOME + ": .ci/run installs it");
        this.folder = folder;
        int port = FreePorts.next();
        run("initdb", "-U", "postgres", "-A", "trust", "-E", "UTF8", "--no-sync", "--locale=C", provider, locale);
        run(
                "pg_ctl",
                "start",
                "-l",
                "postgres.log",
                "-o",
                "-p " + port + " -h 127.0.0.1 -k '' -c fsync=off -c jit=off");
        peer = new Peer(DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres"));
        peer.execute("SET TIME ZONE 'UTC'");
    }

    /** PostgreSQL refuses to run as root. */
    private void run(String program, String... arguments) throws IOException, InterruptedException {
        var command = new ArrayList<String>(
                System.getProperty("user.name").equals("root") ? List.of("unshare", "-U") : List.of());
        command.addAll(List.of(HOME.resolve("bin").resolve(program).toString(), "-D", "postgres"));
        command.addAll(List.of(arguments));
        Path output = folder.resolve("output");
        int status = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start()
                .waitFor();
        assertThat(status).as("%s", Files.readString(output)).isZero();
    }

    /** Returns a query as psql prints its view, and as pg_dump does. */
    List<String> printed(String query) throws SQLException {
        peer.execute("BEGIN");
        try {
            peer.execute("CREATE VIEW printed AS " + query);
            String pretty =
                    peer.rows("SELECT pg_get_viewdef('printed', true)").get(0).get(0);
            peer.execute("SET LOCAL search_path = ''");
            return List.of(
                    pretty,
                    peer.rows("SELECT pg_get_viewdef('public.printed')").get(0).get(0));
        } finally {
            peer.execute("ROLLBACK");
        }
    }

    /** Returns the lines of a file with cases, without its comments. */
    static Stream<String> cases(String file) throws IOException {
        return Files.readAllLines(Path.of("src/conformance/cases", file)).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("--"));
    }

    void close() throws IOException, InterruptedException, SQLException {
        peer.connection().close();
        run("pg_ctl", "stop", "-m", "immediate");
    }
}
