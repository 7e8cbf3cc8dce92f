package dev.millrace.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.log.batch.AppendOrigin;
import dev.millrace.broker.log.config.LogConfig;
import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.simulation.SimulatedDisk;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class PartitionLogHurriedCloseTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final String DIRECTORY = "topic-0";

    private static SimulatedDisk closedWith(String value, long seed) throws IOException {
        SimulatedDisk disk = new SimulatedDisk(seed);
        PartitionLog log = PartitionLog.open(disk, DIRECTORY, LogConfig.DEFAULT, NOW);
        log.append(Batches.transactional(NOW, 5, (short) 0, 0, value), AppendOrigin.CLIENT, 3, NOW);
        log.close(true);
        return disk;
    }

    @Test
    void creates_no_file_for_a_small_log() throws IOException {
        assertThat(closedWith("small", 1).list(DIRECTORY))
                .extracting(Disk.Entry::name)
                .containsExactlyInAnyOrder("00000000000000000000.log", "log-checkpoint");
    }

    @Test
    void loses_nothing_when_the_power_fails() throws IOException {
        for (long seed = 0; seed < 20; seed++) {
            SimulatedDisk disk = closedWith("small", seed);
            disk.failPower();

            try (PartitionLog log = PartitionLog.open(disk, DIRECTORY, LogConfig.DEFAULT, NOW)) {
                assertThat(LogContents.records(log, 0)).as("seed %s", seed).hasSize(1);
                assertThat(log.openTransaction(5)).hasValue(0);
                assertThat(log.latestEpoch()).hasValue(3);
            }
        }
    }

    @Test
    void closes_a_large_log_cleanly() throws IOException {
        assertThat(closedWith("x".repeat(100_000), 1).exists(DIRECTORY + "/clean-shutdown"))
                .isTrue();
    }
}
