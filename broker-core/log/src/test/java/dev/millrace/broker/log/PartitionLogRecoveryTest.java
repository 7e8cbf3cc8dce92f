package dev.millrace.broker.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.broker.log.batch.AppendOrigin;
import dev.millrace.broker.log.config.LogConfig;
import dev.millrace.broker.log.disk.LogCorruptException;
import dev.millrace.broker.simulation.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PartitionLogRecoveryTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final String DIRECTORY = "topic-0";
    private static final String SEGMENT = DIRECTORY + "/00000000000000000000.log";

    private final SimulatedDisk disk = new SimulatedDisk(1);
    private final List<Long> batchEnds = new ArrayList<>();
    private long size;

    @BeforeEach
    void append_and_crash() throws IOException {
        PartitionLog log = open(disk);
        append(log, Batches.of(NOW, "a", "b"));
        append(log, Batches.transactional(NOW, 5, (short) 0, 0, "c"));
        append(log, Batches.idempotent(NOW, 6, (short) 0, 0, "d", "e"));
        disk.killProcess();
    }

    private static PartitionLog open(SimulatedDisk disk) throws IOException {
        return PartitionLog.open(disk, DIRECTORY, LogConfig.DEFAULT, NOW);
    }

    private void append(PartitionLog log, ByteBuffer batch) throws IOException {
        log.append(batch, AppendOrigin.CLIENT, 0, NOW);
        size = log.sizeInBytes();
        batchEnds.add(size);
    }

    private int wholeBatchesBefore(long position) {
        return (int) batchEnds.stream().filter(end -> end <= position).count();
    }

    private static long endAfter(int batches) {
        return List.of(0L, 2L, 3L, 5L).get(batches);
    }

    @Test
    void reads_the_batches_once_for_their_checksums_and_once_for_producers_and_epochs() throws IOException {
        long before = disk.bytesRead();
        try (PartitionLog log = open(disk)) {
            assertThat(disk.bytesRead() - before).isLessThan(3 * size);
            assertThat(log.epochForOffset(0)).hasValue(0);
        }
    }

    @Test
    void removes_a_torn_write_of_any_length() throws IOException {
        for (long cut = 0; cut <= size; cut++) {
            SimulatedDisk torn = disk.copy(cut);
            torn.cutOff(SEGMENT, cut);
            try (PartitionLog log = open(torn)) {
                assertThat(log.logEndOffset()).as("cut at %s", cut).isEqualTo(endAfter(wholeBatchesBefore(cut)));
                assertThat(log.sizeInBytes()).isLessThanOrEqualTo(cut);
                assertThat(LogContents.records(log, 0)).hasSize((int) log.logEndOffset());
                log.append(Batches.of(NOW, "again"), AppendOrigin.CLIENT, 0, NOW);
                assertThat(LogContents.records(log, 0)).last().asString().endsWith("again");
            }
        }
    }

    @Test
    void ends_the_log_before_a_batch_with_a_flipped_bit() throws IOException {
        for (long position = 0; position < size; position++) {
            SimulatedDisk flipped = disk.copy(position);
            flipped.flipBit(SEGMENT, position, (int) (position % 8));
            try (PartitionLog log = open(flipped)) {
                int whole = wholeBatchesBefore(position);
                if (log.logEndOffset() != endAfter(whole)) {
                    // The checksum does not cover the leader epoch and the upper half of the base offset.
                    long inBatch = position - (whole == 0 ? 0 : batchEnds.get(whole - 1));
                    assertThat(inBatch < 8 || (inBatch >= 12 && inBatch < 16))
                            .as("bit flipped at %s", position)
                            .isTrue();
                }
            }
        }
    }

    @Test
    void removes_zeros_at_the_end() throws IOException {
        byte[] content = disk.content(SEGMENT);
        disk.place(
                SEGMENT, ByteBuffer.allocate(content.length + 5000).put(content).array());
        PartitionLog log = open(disk);

        assertThat(log.logEndOffset()).isEqualTo(5);
        assertThat(log.sizeInBytes()).isEqualTo(size);
    }

    @Test
    void finds_the_largest_timestamp_if_the_time_index_on_disk_lags_behind_the_offset_index() throws IOException {
        PartitionLog log = open(disk);
        String large = "x".repeat(5_000);
        for (int i = 1; i <= 40; i++) {
            append(log, Batches.of(NOW + i, large));
        }
        for (int i = 0; i < 80; i++) {
            append(log, Batches.of(NOW, large));
        }
        log.flush();
        log.advanceLogStart(1); // writes the recovery point
        disk.killProcess();

        assertThat(open(disk).offsetForTimestamp(NOW + 40))
                .map(TimestampOffset::offset)
                .hasValue(44L);
    }

    @Test
    void restores_the_producer_states() throws IOException {
        PartitionLog log = open(disk);

        assertThat(log.openTransaction(5)).hasValue(2);
        assertThat(log.append(Batches.idempotent(NOW, 6, (short) 0, 0, "d", "e"), AppendOrigin.CLIENT, 0, NOW)
                        .duplicate())
                .isTrue();
    }

    @Test
    void rejects_an_old_message_format() {
        byte[] legacy = legacyBatch();
        disk.place(SEGMENT, legacy);

        assertThatThrownBy(() -> open(disk))
                .isInstanceOf(LogCorruptException.class)
                .hasMessageContaining("00000000000000000000.log")
                .hasMessageContaining("message format before v2");
    }

    private static byte[] legacyBatch() {
        byte[] value = "old".getBytes(StandardCharsets.UTF_8);
        ByteBuffer message = ByteBuffer.allocate(26 + value.length + 8);
        message.putLong(0)
                .putInt(message.capacity() - 12)
                .putInt(0)
                .put((byte) 1)
                .put((byte) 0);
        message.putLong(NOW).putInt(-1).putInt(value.length).put(value);
        CRC32 crc = new CRC32();
        crc.update(message.array(), 16, message.capacity() - 16);
        message.putInt(12, (int) crc.getValue());
        return message.array();
    }

    @Test
    void rejects_overlapping_segments() throws IOException {
        disk.place(DIRECTORY + "/00000000000000000002.log", disk.content(SEGMENT));

        assertThatThrownBy(() -> open(disk))
                .isInstanceOf(LogCorruptException.class)
                .hasMessageContaining(
                        "00000000000000000002.log overlaps the segment before it, which ends at offset 5");
    }
}
