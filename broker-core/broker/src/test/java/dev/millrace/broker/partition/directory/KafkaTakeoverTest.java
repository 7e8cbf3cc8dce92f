package dev.millrace.broker.partition.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.log.Batches;
import dev.millrace.broker.log.PartitionLog;
import dev.millrace.broker.log.batch.AppendOrigin;
import dev.millrace.broker.log.config.LogConfig;
import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.simulation.SimulatedDisk;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KafkaTakeoverTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final SimulatedDisk disk = new SimulatedDisk(1);

    @BeforeEach
    void leaveDirectoryAsKafkaDoes() throws IOException {
        try (PartitionLog log = open()) {
            log.append(Batches.of(0, "a", "b", "c"), AppendOrigin.CLIENT, 0, 0);
        }
        OffsetCheckpoint.LOG_START_OFFSETS.write(disk, Map.of(ORDERS, 2L));
        OffsetCheckpoint.RECOVERY_POINTS.write(disk, Map.of(ORDERS, 3L));
        disk.place(KafkaTakeover.CLEAN_SHUTDOWN, new byte[0]);
    }

    @Test
    void records_that_kafka_has_deleted_stay_deleted() throws IOException {
        KafkaTakeover.maybeRun(disk);

        try (PartitionLog log = open()) {
            assertThat(List.of(log.logStartOffset(), log.logEndOffset())).containsExactly(2L, 3L);
        }
    }

    @Test
    void kafka_finds_no_reason_to_skip_recovery_when_it_returns() throws IOException {
        KafkaTakeover.maybeRun(disk);

        assertThat(disk.list(""))
                .map(Disk.Entry::name)
                .doesNotContain(KafkaTakeover.CLEAN_SHUTDOWN, OffsetCheckpoint.RECOVERY_POINTS.file);
    }

    private PartitionLog open() throws IOException {
        return PartitionLog.open(disk, "orders-0", LogConfig.DEFAULT, 0);
    }
}
