package dev.millrace.broker.metadata.quorum.kraft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.simulation.SimulatedDisk;
import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The log has five records, and a snapshot after each. */
class QuorumLogTest {
    private QuorumLog log;

    @BeforeEach
    void write() throws IOException {
        log = new QuorumLog(new SimulatedDisk(1), () -> 0);
        for (long offset = 0; offset < 5; offset++) {
            log.appendAsLeader(
                    MemoryRecords.withRecords(offset, Compression.NONE, 1, new SimpleRecord(new byte[1])), 1);
            log.updateHighWatermark(new LogOffsetMetadata(offset + 1));
            try (var snapshot =
                    log.createNewSnapshot(new OffsetAndEpoch(offset + 1, 1)).orElseThrow()) {
                snapshot.freeze();
            }
        }
    }

    private List<Long> snapshots() {
        return LongStream.rangeClosed(1, 5)
                .filter(offset ->
                        log.readSnapshot(new OffsetAndEpoch(offset, 1)).isPresent())
                .boxed()
                .toList();
    }

    @Test
    void keeps_its_records_for_an_absent_broker_but_only_three_snapshots() {
        log.keepRecords(6);

        log.maybeClean();

        assertThat(log.startOffset()).isZero();
        assertThat(snapshots()).containsExactly(1L, 4L, 5L);
    }

    @Test
    void is_trimmed_to_the_snapshot_before_the_latest_at_the_limit() {
        log.keepRecords(5);

        log.maybeClean();

        assertThat(log.startOffset()).isEqualTo(4);
        assertThat(snapshots()).containsExactly(4L, 5L);
    }
}
