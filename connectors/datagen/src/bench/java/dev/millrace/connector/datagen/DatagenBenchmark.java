package dev.millrace.connector.datagen;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.datagen.source.Batches;
import dev.millrace.connector.datagen.source.DatagenSourceConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Prints the records per second of one task, without a converter or a broker. */
@Tag("bench")
class DatagenBenchmark {

    private static final int ROUNDS = 5;

    @Test
    void generates_records() throws IOException {
        String page = Files.readString(Path.of("../../docs/connectors/datagen-source.md"));
        measure("one sequence", "fields: {id: {sequence: {}}}", 5_000_000);
        measure("the page's orders", page.split("```yaml")[2].split("```")[0], 500_000);
        measure("1,000 letters", "fields: {text: {letters: {length: 1000}}}", 100_000);
    }

    private static void measure(String name, String description, int count) {
        var threads = (com.sun.management.ThreadMXBean) java.lang.management.ManagementFactory.getThreadMXBean();
        var connector = new DatagenSourceConfig(
                Map.of("kafka.topic", "t", "description", description, "max.interval", "0", "iterations", "" + count));
        long[] cpuNs = new long[ROUNDS];
        long startBytes = threads.getCurrentThreadAllocatedBytes();
        for (int round = 0; round < ROUNDS; round++) {
            var batches = new Batches(
                    new DatagenSourceConfig(connector.taskSettings(1).get(0)), Map.of());
            long startNs = threads.getCurrentThreadCpuTime();
            int records = 0;
            while (!batches.hasEnded()) {
                records += batches.next(0, 0).size();
            }
            cpuNs[round] = threads.getCurrentThreadCpuTime() - startNs;
            assertThat(records).isEqualTo(count);
        }
        Arrays.sort(cpuNs);
        System.out.printf(
                Locale.ROOT,
                "%-20s %,12.0f records per CPU second %,6d bytes allocated per record%n",
                name,
                count * 1e9 / cpuNs[ROUNDS / 2],
                (threads.getCurrentThreadAllocatedBytes() - startBytes) / ROUNDS / count);
    }
}
