package dev.millrace.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures the cost of recovery after a killed process, as bytes read from the disk. */
class PartitionRecoveryTest {

    private static final int SEGMENT_BYTES = 1 << 20;
    private static final Map<String, String> CONFIGS = Map.of("segment.bytes", Integer.toString(SEGMENT_BYTES));
    private static final int INDEX_BYTES = 64 << 10;

    private static TestPartition filled(int segments) throws IOException {
        TestPartition replica = TestPartition.alone(CONFIGS);
        String value = "x".repeat(64 << 10);
        while (replica.partition.sizeInBytes() < (long) segments * SEGMENT_BYTES) {
            replica.append(1, value);
            replica.diskPool.runAll();
            replica.loop.runAll();
        }
        return replica;
    }

    private static long bytesReadToRecover(TestPartition crashed) throws IOException {
        crashed.disk.killProcess();
        long before = crashed.disk.bytesRead();
        TestPartition recovered = crashed.restarted(CONFIGS);
        assertThat(recovered.partition.logEndOffset()).isPositive();
        return crashed.disk.bytesRead() - before;
    }

    @Test
    void reads_only_the_last_segment_of_a_large_log() throws IOException {
        assertThat(bytesReadToRecover(filled(20))).isLessThan(SEGMENT_BYTES + INDEX_BYTES);
    }

    @Test
    @Tag("long")
    void reads_little_of_the_flushed_records() throws IOException {
        TestPartition replica = TestPartition.alone(Map.of("flush.messages", "1", "segment.bytes", "67108864"));
        String value = "x".repeat(512 << 10);
        for (int i = 0; i < 140; i++) {
            replica.append(1, value);
            replica.diskPool.runAll();
            replica.loop.runAll();
        }
        assertThat(replica.partition.sizeInBytes()).isGreaterThan(70 << 20);

        assertThat(bytesReadToRecover(replica)).isLessThan(20 << 20);
    }

    @Test
    void is_not_repeated_by_the_next_start() throws IOException {
        TestPartition replica = TestPartition.alone(CONFIGS);
        String value = "x".repeat(64 << 10);
        while (replica.partition.sizeInBytes() < 5L * SEGMENT_BYTES) {
            replica.append(1, value); // no flush runs, as with a busy disk
        }
        replica.disk.killProcess();
        TestPartition recovered = replica.restarted(CONFIGS);
        recovered.diskPool.runAll();
        recovered.loop.runAll();

        assertThat(bytesReadToRecover(recovered)).isLessThan(SEGMENT_BYTES + INDEX_BYTES);
    }
}
