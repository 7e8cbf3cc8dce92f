package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.testing.ProcessStarts;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Plain inserts without a key: nothing but the sink's own offsets keeps a row from being lost or doubled. */
class KilledSinkTest {

    /** Spreads the kills over all steps of a batch. Otherwise each kill would follow a commit. */
    private static final int KILL_SPREAD_MS = 20;

    @TempDir
    Path folder;

    @Test
    @Tag("long")
    void has_every_acknowledged_row_once() throws Exception {
        killAndCheck(2, 7);
    }

    @Test
    @Tag("chaos")
    void has_every_acknowledged_row_once_through_many_kills() throws Exception {
        killAndCheck(40, 99);
    }

    @Test
    @Tag("chaos")
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void has_a_million_rows_once_in_postgresql_through_a_hundred_kills() throws Exception {
        Random random = new Random(7);
        String url = PostgresServer.newDatabase();
        long last = -1;
        for (int kill = 0; kill < 100; kill++) {
            long acknowledged = writeAndKill(url, 500, 20 + random.nextInt(5), random);
            last = lastOfCompleteRows(url, "kill " + kill);
            assertThat(last).isGreaterThanOrEqualTo(acknowledged);
        }
        assertThat(last).isGreaterThan(1_000_000);
        System.out.println("rows in PostgreSQL after 100 kills, each once: " + (last + 1));
    }

    private void killAndCheck(int kills, long seed) throws Exception {
        Random random = new Random(seed);
        String url = "jdbc:h2:" + folder.resolve("rows");
        long acknowledged = -1;
        for (int kill = 0; kill < kills; kill++) {
            acknowledged =
                    Math.max(acknowledged, writeAndKill(url, 1 + random.nextInt(20), 1 + random.nextInt(60), random));
            String state = "kill " + kill + " of seed " + seed;
            assertThat(lastOfCompleteRows(url, state)).as(state).isGreaterThanOrEqualTo(acknowledged);
        }
    }

    /** Checks that each row up to the last is there once, and returns the last. */
    private static long lastOfCompleteRows(String url, String state) {
        try (Handle handle = Jdbi.open(url)) {
            List<Long> counts = handle.createQuery("SELECT COUNT(*), COUNT(DISTINCT id), SUM(id), MAX(id) FROM rows")
                    .map((row, context) -> List.of(row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4)))
                    .one();
            long last = counts.get(3);
            assertThat(counts).as(state).containsExactly(last + 1, last + 1, last * (last + 1) / 2, last);
            return last;
        }
    }

    /** @return the last offset that was acknowledged */
    private static long writeAndKill(String url, int batch, int batchesBeforeKill, Random random)
            throws IOException, InterruptedException {
        Process process = ProcessStarts.start(new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx128m",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        KilledWriter.class.getName(),
                        url,
                        String.valueOf(batch))
                .redirectError(ProcessBuilder.Redirect.DISCARD));
        long acknowledged = -1;
        try (BufferedReader output = process.inputReader()) {
            for (int i = 0; i < batchesBeforeKill; i++) {
                String line = output.readLine();
                assertThat(line).as("the writer ended by itself").isNotNull();
                acknowledged = Long.parseLong(line);
            }
            assertThat(process.waitFor(random.nextInt(KILL_SPREAD_MS), TimeUnit.MILLISECONDS))
                    .as("the writer ended by itself")
                    .isFalse();
            // Not through the process: that would close its output, and what it had printed before it died counts too.
            process.toHandle().destroyForcibly();
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                // A line that was cut off shows a smaller number: no harm.
                acknowledged = line.isEmpty() ? acknowledged : Math.max(acknowledged, Long.parseLong(line));
            }
        }
        process.waitFor();
        return acknowledged;
    }
}
