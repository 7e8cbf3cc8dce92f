package dev.millrace.broker.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prints the memory of a node with 100,000 partitions and 4,096 descriptors, and the times of its starts and its stop.
 * {@code -Dpartitions} and {@code -Dheap} change the size.
 */
@Tag("bench")
class ManyPartitionsBench {
    private static final int PARTITIONS = Integer.getInteger("partitions", 100_000);
    private static final int OPEN_FILES = 4096;

    /** The compiler and the collector as bin/millrace sets them, with the heap of docs/running.md. */
    private static final List<String> OPTIONS = List.of(
            "-Xms96m", "-XX:NewSize=64m", "-Xmx" + System.getProperty("heap", "850m"), "-XX:TieredStopAtLevel=4");

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void measures_a_node_with_many_partitions(@TempDir Path folder) throws Exception {
        try (var broker = new KillableBroker(folder, Map.of(), OPTIONS, OPEN_FILES)) {
            broker.awaitReady();
            var partitions = new ManyPartitions(broker.bootstrapServers(), PARTITIONS, 10);
            long startNanos = System.nanoTime();
            partitions.create();
            print(PARTITIONS + " partitions created", startNanos);
            partitions.writeRound();
            partitions.readAll();
            print("written and read", startNanos);
            System.out.println(broker.measure());

            broker.kill();
            restart(broker, partitions, "a kill");

            startNanos = System.nanoTime();
            broker.terminate();
            print("stopped by SIGTERM", startNanos);
            restart(broker, partitions, "SIGTERM");
            assertThat(broker.output()).content().doesNotContain("WARNING", "SEVERE");
        }
    }

    private static void restart(KillableBroker broker, ManyPartitions partitions, String after) throws Exception {
        long startNanos = System.nanoTime();
        broker.start();
        broker.awaitReady();
        print("all open after " + after + ", with " + broker.cpuTime().toSeconds() + " s of CPU", startNanos);
        partitions.readAll();
        print("read again", startNanos);
        System.out.println(broker.measure());
    }

    private static void print(String step, long startNanos) {
        System.out.printf("%s: %.1f s%n", step, (System.nanoTime() - startNanos) / 1e9);
    }
}
