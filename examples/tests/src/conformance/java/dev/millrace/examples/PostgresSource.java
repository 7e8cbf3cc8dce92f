package dev.millrace.examples;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.millrace.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Jdbi;

/** A server of PostgreSQL, from the programs of one release. */
final class PostgresSource implements SourceServer {

    static final Path RELEASE_15 = Path.of("/usr/lib/postgresql/15/bin");
    static final Path RELEASE_18 = release(18);

    static final String SLOTS_AND_PUBLICATIONS =
            "SELECT slot_name FROM pg_replication_slots UNION ALL SELECT pubname FROM pg_publication";

    private final Terminal terminal;
    private final Path programs;
    private final List<Integer> ports = new ArrayList<>();

    /** The primary comes first. */
    private final Deque<Integer> running = new ArrayDeque<>();

    PostgresSource(Terminal terminal, Path programs) throws IOException {
        assumeTrue(
                Files.isDirectory(programs),
                "no PostgreSQL in " + programs + ": CONTRIBUTING.md says how to install it");
        this.terminal = terminal;
        this.programs = programs;
        add("initdb -U postgres -A trust -E UTF8 --locale=C --no-sync");
    }

    /** Returns the programs of a release from conda-forge. */
    static Path release(int version) {
        return SourceServer.installed("postgresql-" + version);
    }

    /** Adds a standby that copies the primary's settings, and streams from its slot {@code standby}. */
    void addStandby() throws IOException {
        add("pg_basebackup -R -c fast --no-sync -C -S standby -U postgres -d dbname=postgres -h 127.0.0.1 -p "
                + running.getFirst());
    }

    /** Returns the URL of the primary for 0, and of the standby for 1. */
    String url(int server) {
        return url(List.of(ports.get(server)));
    }

    void stopStandby() throws IOException {
        run("pg_ctl stop -m fast", running.removeLast());
    }

    void startStandby() throws IOException {
        start(ports.getLast());
        running.add(ports.getLast());
    }

    void killPrimary() throws IOException {
        run("pg_ctl stop -m immediate", running.remove());
    }

    void promoteStandby() throws IOException {
        run("pg_ctl promote", running.getLast());
    }

    private void add(String installer) throws IOException {
        int port = FreePorts.next();
        ports.add(port);
        run(installer, port);
        start(port);
        running.add(port);
    }

    private void start(int port) throws IOException {
        run(
                "pg_ctl start -l postgres-%1$d.log -o \"-p %1$d -h 127.0.0.1 -k '' -c fsync=off -c wal_level=logical -c wal_keep_size=256\""
                        .formatted(port),
                port);
    }

    /** PostgreSQL refuses to run as root. The library of the other tests starts it in the same way. */
    private void run(String command, int port) throws IOException {
        String prefix = System.getProperty("user.name").equals("root") ? "unshare -U " : "";
        terminal.run(prefix + programs + "/" + command + " -D postgres-" + port);
    }

    @Override
    public String url() {
        return url(ports) + (ports.size() > 1 ? "&targetServerType=primary" : "");
    }

    private static String url(List<Integer> ports) {
        return ports.stream()
                .map(port -> "127.0.0.1:" + port)
                .collect(Collectors.joining(",", "jdbc:postgresql://", "/postgres?user=postgres"));
    }

    void stop() throws IOException {
        run("pg_ctl stop -m fast", running.remove());
    }

    void startAgain() throws IOException {
        start(ports.get(0));
        running.add(ports.get(0));
    }

    @Override
    public void restart(boolean crash) throws IOException {
        run("pg_ctl stop -m " + (crash ? "immediate" : "fast"), running.getFirst());
        start(running.getFirst());
    }

    /** Promotes the standby. The former primary gets some last changes, which the new one never has. */
    void failOver(Consumer<Jdbi> lostChanges) throws IOException {
        String primary = url(List.of(running.getFirst()));
        Object end = Sql.rows(primary, "SELECT pg_current_wal_flush_lsn() lsn")
                .get(0)
                .get("lsn");
        await().until(() -> !Sql.rows(
                        url(List.of(running.getLast())), "SELECT 1 WHERE pg_last_wal_replay_lsn() >= '" + end + "'")
                .isEmpty());
        promoteStandby();
        lostChanges.accept(Jdbi.create(primary));
        killPrimary();
    }

    @Override
    public void close() throws IOException {
        while (!running.isEmpty()) {
            run("pg_ctl stop -m immediate", running.remove());
        }
    }
}
