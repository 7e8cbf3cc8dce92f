package dev.millrace.rows.producer;

import dev.millrace.rows.ClientInternals;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.apache.kafka.clients.producer.internals.RecordAccumulator;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.utils.BufferSupplier;
import org.apache.kafka.common.utils.ByteBufferOutputStream;
import org.apache.kafka.common.utils.ByteUtils;

/**
 * Kafka's LZ4, which starts only when a batch has enough bytes to gain from it. Kafka allocates 128 KB for each batch, and a step of a job may write
 * one record each to dozens of topics. A small batch becomes an LZ4 frame with one uncompressed block.
 */
record LazyLz4(Compression lz4) implements Compression {

    private static final int UNCOMPRESSED_BYTES_MAX = 1024;

    /** The magic number, the flags for independent blocks of at most 64 KB, and the flags' checksum. */
    private static final byte[] FRAME_HEADER = {0x04, 0x22, 0x4D, 0x18, 0x60, 0x40, (byte) 0x82};

    private static final int UNCOMPRESSED_FLAG = 1 << 31;
    private static final int END_MARK = 0;

    /** Leaves a producer with another compression as it is. */
    static void installIn(RecordAccumulator batches) {
        Compression chosen = ClientInternals.get(RecordAccumulator.class, batches, "compression", Compression.class);
        if (chosen.type() == CompressionType.LZ4) {
            ClientInternals.set(RecordAccumulator.class, batches, "compression", new LazyLz4(chosen));
        }
    }

    @Override
    public CompressionType type() {
        return CompressionType.LZ4;
    }

    @Override
    public InputStream wrapForInput(ByteBuffer batch, byte version, BufferSupplier buffers) {
        return lz4.wrapForInput(batch, version, buffers);
    }

    @Override
    public OutputStream wrapForOutput(ByteBufferOutputStream batch, byte version) {
        return new OutputStream() {
            private OutputStream target = new ByteArrayOutputStream();

            @Override
            public void write(int value) throws IOException {
                targetFor(1).write(value);
            }

            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                targetFor(length).write(bytes, from, length);
            }

            private OutputStream targetFor(int length) throws IOException {
                if (target instanceof ByteArrayOutputStream start && length > UNCOMPRESSED_BYTES_MAX - start.size()) {
                    target = lz4.wrapForOutput(batch, version);
                    start.writeTo(target);
                }
                return target;
            }

            @Override
            public void close() throws IOException {
                if (target instanceof ByteArrayOutputStream all) {
                    target = batch;
                    batch.write(FRAME_HEADER);
                    if (all.size() > 0) {
                        ByteUtils.writeUnsignedIntLE(batch, UNCOMPRESSED_FLAG | all.size());
                        all.writeTo(batch);
                    }
                    ByteUtils.writeUnsignedIntLE(batch, END_MARK);
                }
                target.close();
            }
        };
    }
}
