package dev.millrace.broker.log.batch;

import dev.millrace.broker.log.config.LogConfig;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.utils.BufferSupplier;

/**
 * Scans the records of a batch, compressed or not, without creating objects for them. One instance per thread; its
 * buffers are reused.
 */
final class RecordScan {
    private static final int WINDOW_BYTES = 16 * 1024;
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final BufferSupplier decompressionBuffers = BufferSupplier.create();
    private final byte[] chunk = new byte[WINDOW_BYTES];
    private final ByteBuffer chunkView = ByteBuffer.wrap(chunk);

    private ByteBuffer window = NOTHING;
    private InputStream source = InputStream.nullInputStream();
    private long consumedBefore;
    private long expandedBytesMax;
    private int recordBytesMax;
    private long bytesDecompressed;

    private int index;
    private boolean keyPresent;
    private long timestampDelta;
    private int offsetDelta;

    /**
     * Starts before the first record of a batch.
     *
     * @throws InvalidRecordException if the records cannot be decompressed
     */
    void begin(ByteBuffer buffer, int at, int size, LogConfig config) {
        CompressionType compression = CompressionType.forId(BatchHeader.compression(buffer, at));
        ByteBuffer records = buffer.slice(at + BatchHeader.RECORDS_AT, size - BatchHeader.RECORDS_AT);
        consumedBefore = 0;
        index = -1;
        expandedBytesMax = DecompressionLimit.bytesMax(config, compression.id);
        recordBytesMax = config.decompressedRecordBytesMax();
        if (compression == CompressionType.NONE) {
            window = records;
            source = InputStream.nullInputStream();
            expandedBytesMax = Long.MAX_VALUE;
            recordBytesMax = Integer.MAX_VALUE;
            return;
        }
        if (compression == CompressionType.SNAPPY) {
            SnappyChunks.check(records);
        }
        window = NOTHING;
        try {
            source = Compression.of(compression).build().wrapForInput(records, BatchHeader.MAGIC, decompressionBuffers);
        } catch (KafkaException e) {
            throw undecodable(e);
        }
    }

    /** Releases the decompression buffers. */
    void end() {
        window = NOTHING;
        try {
            source.close();
        } catch (IOException e) {
            throw undecodable(e);
        }
    }

    /**
     * Moves to the next record. The caller knows the number of records.
     *
     * @throws RecordTooLargeException if the decompressed records exceed the limit
     */
    void next() {
        index++;
        int length = readVarint();
        long start = consumed();
        if (length < 0) {
            throw malformed("has the size " + length);
        }
        if (length > recordBytesMax) {
            throw malformed(
                    "has " + length + " bytes, which is more than max.decompressed.message.bytes = " + recordBytesMax);
        }
        readByte(); // attributes, which are unused
        timestampDelta = readVarlong();
        offsetDelta = readVarint();
        int keyLength = readVarint();
        keyPresent = keyLength >= 0;
        skip(Math.max(0, keyLength));
        skip(Math.max(0, readVarint()));
        int headers = readVarint();
        if (headers < 0) {
            throw malformed("has " + headers + " headers");
        }
        for (int i = 0; i < headers; i++) {
            int headerKeyLength = readVarint();
            if (headerKeyLength < 0) {
                throw malformed("has a header without a key");
            }
            skip(headerKeyLength);
            skip(Math.max(0, readVarint()));
        }
        if (consumed() - start != length) {
            throw malformed("states " + length + " bytes but has " + (consumed() - start));
        }
    }

    boolean hasKey() {
        return keyPresent;
    }

    long timestampDelta() {
        return timestampDelta;
    }

    int offsetDelta() {
        return offsetDelta;
    }

    /** Returns whether bytes follow the last record. */
    boolean hasMore() {
        return window.hasRemaining() || refill();
    }

    /** Returns the number of decompressed bytes read so far. */
    long consumed() {
        return consumedBefore + window.position();
    }

    /** Returns the decompressed size of all batches that this instance has scanned. */
    long bytesDecompressed() {
        return bytesDecompressed;
    }

    private int readVarint() {
        int raw = 0;
        for (int shift = 0; shift < 35; shift += 7) {
            int next = readByte();
            raw |= (next & 0x7F) << shift;
            if (next >= 0) {
                return (raw >>> 1) ^ -(raw & 1);
            }
        }
        throw malformed("has a varint that is too long");
    }

    private long readVarlong() {
        long raw = 0;
        for (int shift = 0; shift < 70; shift += 7) {
            int next = readByte();
            raw |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return (raw >>> 1) ^ -(raw & 1);
            }
        }
        throw malformed("has a varint that is too long");
    }

    private byte readByte() {
        if (!window.hasRemaining() && !refill()) {
            throw malformed("is incomplete");
        }
        return window.get();
    }

    private void skip(int bytes) {
        int left = bytes;
        while (left > window.remaining()) {
            left -= window.remaining();
            window.position(window.limit());
            if (!refill()) {
                throw malformed("is incomplete");
            }
        }
        window.position(window.position() + left);
    }

    private boolean refill() {
        consumedBefore += window.position();
        try {
            int read = source.read(chunk, 0, WINDOW_BYTES);
            window = read <= 0 ? NOTHING : chunkView.clear().limit(read);
            bytesDecompressed += window.remaining();
            checkExpansion();
            return read > 0;
        } catch (RecordTooLargeException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            // Corrupt data makes the decompressors throw many kinds of exceptions.
            window = NOTHING;
            throw undecodable(e);
        }
    }

    private void checkExpansion() {
        long expanded = consumedBefore + window.remaining() + (long) index * DecompressionLimit.BYTES_PER_RECORD;
        if (expanded > expandedBytesMax) {
            throw new RecordTooLargeException(
                    "the records of the batch exceed " + expandedBytesMax + " bytes when decompressed");
        }
    }

    private InvalidRecordException malformed(String problem) {
        return new InvalidRecordException("record " + index + " of the batch " + problem);
    }

    private static InvalidRecordException undecodable(Exception cause) {
        return new InvalidRecordException("the records of the batch cannot be decompressed", cause);
    }
}
