package dev.millrace.rows.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.BufferSupplier;
import org.junit.jupiter.api.Test;

class BlockReaderTest {
    private static final long APPEND_MS = 99;

    @Test
    void passes_the_offsets_that_compaction_has_removed() {
        BlockReader reader = reader(4, batch(9, 2, 5), batch(20, 15));

        assertThat(reader.next(10)).extracting(ConsumerRecord::offset).containsExactly(5L, 15L);
        assertThat(reader.nextOffset()).isEqualTo(21);
        assertThat(reader.next(10)).isEmpty();
    }

    @Test
    void gives_records_the_time_of_their_append() {
        assertThat(reader(0, batch(0, 0)).next(1).get(0).timestamp()).isEqualTo(APPEND_MS);
    }

    @Test
    void returns_the_records_before_a_damaged_batch_and_never_passes_it() {
        MemoryRecords damaged = batch(2, 2);
        damaged.buffer().put(damaged.sizeInBytes() - 2, (byte) 7);
        BlockReader reader = reader(0, batch(1, 0, 1), damaged, batch(3, 3));

        assertThat(reader.next(10)).hasSize(2);
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> reader.next(10))
                    .hasMessageStartingWith("The records of orders-0 at offset 2 are damaged");
        }
    }

    private static MemoryRecords batch(long lastOffset, long... offsets) {
        var builder = MemoryRecords.builder(
                ByteBuffer.allocate(200),
                RecordBatch.MAGIC_VALUE_V2,
                Compression.NONE,
                TimestampType.LOG_APPEND_TIME,
                offsets[0],
                APPEND_MS);
        for (long offset : offsets) {
            builder.appendWithOffset(offset, new SimpleRecord(1, new byte[3]));
        }
        builder.overrideLastOffset(lastOffset);
        return builder.build();
    }

    private static BlockReader reader(long offset, MemoryRecords... batches) {
        return new BlockReader(
                new TopicPartition("orders", 0),
                offset,
                Stream.of(batches).map(MemoryRecords::firstBatch).iterator(),
                new AbortedBatches(List.of()),
                true,
                BufferSupplier.NO_CACHING);
    }
}
