package dev.millrace.rows.producer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.BufferSupplier;
import org.apache.kafka.common.utils.ByteBufferOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LazyLz4Test {

    private static final Compression KAFKAS = Compression.lz4().build();

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 1023, 1024, 1025, 70_000})
    void kafka_reads_a_batch_of_any_size(int size) throws IOException {
        ByteBuffer frame = frame(new LazyLz4(KAFKAS), size);

        try (InputStream read = KAFKAS.wrapForInput(frame, RecordBatch.MAGIC_VALUE_V2, BufferSupplier.NO_CACHING)) {
            assertThat(read.readAllBytes()).isEqualTo(content(size));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 1025, 70_000})
    void a_large_or_incompressible_batch_has_the_same_bytes_as_with_kafka(int size) throws IOException {
        assertThat(frame(new LazyLz4(KAFKAS), size)).isEqualTo(frame(KAFKAS, size));
    }

    @Test
    void a_small_batch_is_not_compressed() throws IOException {
        assertThat(frame(new LazyLz4(KAFKAS), 1024).remaining()).isGreaterThan(1024);
    }

    private static byte[] content(int size) {
        byte[] content = new byte[size];
        for (int at = 0; at < size; at++) {
            content[at] = (byte) (at % 7);
        }
        return content;
    }

    /** Writes single bytes and runs, as a batch's builder does. */
    private static ByteBuffer frame(Compression compression, int size) throws IOException {
        var batch = new ByteBufferOutputStream(16);
        byte[] content = content(size);
        try (OutputStream out = compression.wrapForOutput(batch, RecordBatch.MAGIC_VALUE_V2)) {
            for (int at = 0; at < size; at += 100) {
                out.write(content[at]);
                out.write(content, at + 1, Math.min(99, size - at - 1));
            }
        }
        return batch.buffer().flip();
    }
}
