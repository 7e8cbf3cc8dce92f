package dev.millrace.connector.csv.sink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.testing.ProcessStarts;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Each record stands in the files once, however often the process is killed. */
class KilledSinkTest {

    /** A check reads all files, which takes longer than a writer lives. */
    private static final int KILLS_PER_CHECK = 10;

    @TempDir
    Path folder;

    @Test
    void has_each_record_once() throws Exception {
        killAndCheck(3, 5_000, 7);
    }

    @Test
    @Tag("chaos")
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void has_each_of_a_million_records_once_after_a_hundred_kills() throws Exception {
        killAndCheck(100, 500_000, Long.getLong("millrace.seed", 99));
    }

    private void killAndCheck(int kills, long recordsOfPartition, long seed) throws Exception {
        Random random = new Random(seed);

        int batchesMax = (int) (2 * recordsOfPartition / 500 / (kills + 1));
        for (int done = 1; done <= kills; done++) {
            // The topic grows with each kill, so a writer that outruns the test leaves records for the next.
            killAfter(
                    1 + random.nextInt(batchesMax), start(recordsOfPartition * done / (kills + 1), random.nextLong()));
            if (done % KILLS_PER_CHECK == 1) {
                check(recordsOfPartition, false, "kill " + done + " of seed " + seed);
            }
        }
        Process last = start(recordsOfPartition, 1);
        last.getOutputStream().close();
        assertThat(last.inputReader().lines()).endsWith("idle");
        assertThat(last.waitFor()).isZero();
        check(recordsOfPartition, true, "end of seed " + seed);
        assertThat(SinkWorker.strict(folder.resolve("out")).temporaryFiles()).isEmpty();
        System.out.printf("kills=%d records=%d%n", kills, 2 * recordsOfPartition);
    }

    private Process start(long end, long seed) throws IOException {
        return ProcessStarts.start(new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx128m",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        KilledWriter.class.getName(),
                        folder.resolve("out").toString(),
                        folder.resolve("group").toString(),
                        String.valueOf(end),
                        String.valueOf(seed))
                .redirectError(ProcessBuilder.Redirect.INHERIT));
    }

    private static void killAfter(int batches, Process process) throws IOException, InterruptedException {
        try (BufferedReader output = process.inputReader()) {
            for (int i = 0; i < batches; i++) {
                String line = output.readLine();
                assertThat(line).as("the writer failed").isNotNull();
                if (line.equals("idle")) {
                    break;
                }
            }
            process.destroyForcibly();
        }
        process.waitFor();
    }

    private void check(long recordsOfPartition, boolean isWhole, String when) throws IOException {
        Map<String, BitSet> found = new HashMap<>();
        try (Stream<Path> files = Files.list(folder.resolve("out"))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".csv")).toList()) {
                List<String> rows = Files.readAllLines(file);
                assertThat(rows.get(0)).as("%s: %s", when, file).isEqualTo("id,text");
                for (String row : rows.subList(1, rows.size())) {
                    String[] cells = row.split(",");
                    int id = Integer.parseInt(cells[0]);
                    String partition = cells[1].substring(cells[1].lastIndexOf(' ') + 1);
                    assertThat(cells[1]).isEqualTo("row " + id + " of " + partition);
                    BitSet ids = found.computeIfAbsent(partition, name -> new BitSet());
                    assertThat(ids.get(id)).as("%s: %s twice", when, row).isFalse();
                    ids.set(id);
                }
            }
        }
        for (TopicPartition partition : KilledWriter.PARTITIONS) {
            BitSet ids = found.getOrDefault(partition.toString(), new BitSet());
            assertThat(ids.cardinality()).as("%s: rows of %s", when, partition).isEqualTo(ids.length());
            if (isWhole) {
                assertThat(ids.cardinality()).as(when).isEqualTo((int) recordsOfPartition);
            }
        }
    }
}
