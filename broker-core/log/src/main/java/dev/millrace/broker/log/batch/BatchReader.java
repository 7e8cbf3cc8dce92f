package dev.millrace.broker.log.batch;

import dev.millrace.broker.log.disk.DiskFile;
import dev.millrace.broker.log.disk.LogCorruptException;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads whole batches through a large buffer and verifies each checksum. A rewritten batch gets a new checksum, so
 * damage must be found before. One thread only.
 */
public final class BatchReader {
    private final DiskFile file;
    private final int end;
    private ByteBuffer buffer;
    private int position;
    private long bufferAt;

    public BatchReader(int bufferBytes, DiskFile file, int from, int end) {
        this.buffer = ByteBuffer.allocate(Math.max(BatchHeader.RECORDS_AT, bufferBytes))
                .limit(0);
        this.file = file;
        this.position = from;
        this.end = end;
    }

    /** Returns the position of the next batch. */
    public int position() {
        return position;
    }

    public boolean isAtEnd() {
        return position >= end;
    }

    /** Returns the next batch at position 0 of a buffer that is valid until the next call, or null at the end. */
    @Nullable
    public ByteBuffer next() throws IOException {
        if (isAtEnd()) {
            return null;
        }
        int at = load(BatchHeader.RECORDS_AT);
        int size = BatchHeader.sizeInBytes(buffer, at);
        if (BatchHeader.magic(buffer, at) != BatchHeader.MAGIC
                || size < BatchHeader.RECORDS_AT
                || size > end - position) {
            throw corrupt("is not the start of a record batch");
        }
        at = load(size);
        if (!BatchHeader.isIntact(buffer, at, size)) {
            throw corrupt("starts a record batch that does not match its checksum");
        }
        position += size;
        return buffer.slice(at, size);
    }

    private int load(int bytes) throws IOException {
        long at = position - bufferAt;
        if (at < 0 || at + bytes > buffer.limit()) {
            if (buffer.capacity() < bytes) {
                buffer = ByteBuffer.allocate(bytes);
            }
            buffer.clear().limit(Math.min(buffer.capacity(), end - position));
            file.read(buffer, position);
            buffer.flip();
            bufferAt = position;
            at = 0;
            if (buffer.limit() < bytes) {
                throw corrupt("starts an incomplete record batch");
            }
        }
        return (int) at;
    }

    private LogCorruptException corrupt(String problem) {
        return new LogCorruptException("position " + position + " of " + file.description() + " " + problem
                + ": restore the file from a copy or a replica, or delete this replica of the partition");
    }
}
