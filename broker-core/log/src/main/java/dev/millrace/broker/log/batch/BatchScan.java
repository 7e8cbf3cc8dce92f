package dev.millrace.broker.log.batch;

import dev.millrace.broker.log.disk.DiskFile;
import dev.millrace.broker.log.disk.LogCorruptException;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Scans the batch headers of a segment through a small buffer. Small batches share one read, and the records of large
 * batches are not read at all.
 */
public final class BatchScan {
    /** Holds about fifty small batches, without wasting much on the header of a large one. */
    public static final int WINDOW_BYTES = 4096;

    /** For scans that end before other code runs, so that a search allocates nothing. */
    private static final ThreadLocal<ByteBuffer> LOOK_UP_WINDOWS =
            ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(WINDOW_BYTES));

    private final DiskFile file;
    private final int end;
    private final ByteBuffer window;
    private long windowAt;
    private int position;
    private int at;
    private int size;
    private long nextOffset = Long.MIN_VALUE;

    /**
     * @param from the start of a batch
     * @param end the end of the last batch
     */
    public BatchScan(DiskFile file, int from, int end) {
        this(file, from, end, ByteBuffer.allocate(WINDOW_BYTES));
    }

    /** Returns a scan that uses a buffer of the current thread. Only one such scan per thread can be active. */
    public static BatchScan lookUp(DiskFile file, int from, int end) {
        return new BatchScan(file, from, end, LOOK_UP_WINDOWS.get());
    }

    public BatchScan(DiskFile file, int from, int end, ByteBuffer window) {
        this.file = file;
        this.end = end;
        this.window = window.clear().limit(0);
        this.position = from;
    }

    /**
     * Moves to the next batch header. Returns false at the end.
     *
     * @throws LogCorruptException if there is no valid header at this position
     */
    public boolean next() throws IOException {
        position += size;
        if (position >= end) {
            size = 0;
            return false;
        }
        load(BatchHeader.RECORDS_AT);
        size = BatchHeader.sizeInBytes(window, at);
        if (BatchHeader.magic(window, at) != BatchHeader.MAGIC
                || size < BatchHeader.RECORDS_AT
                || size > end - position) {
            throw corrupt("is not the start of a record batch");
        }
        if (baseOffset() < nextOffset || lastOffset() < baseOffset()) {
            throw corrupt("has offsets " + baseOffset() + " to " + lastOffset() + ", expected " + nextOffset);
        }
        nextOffset = lastOffset() + 1;
        return true;
    }

    /** Reads the current batch into a new buffer, at position 0. */
    public ByteBuffer batch() throws IOException {
        ByteBuffer batch = ByteBuffer.allocate(size);
        if (file.read(batch, position) < size) {
            throw corrupt("starts an incomplete record batch");
        }
        return batch.flip();
    }

    /** Reads the current batch like {@link #batch} and verifies its checksum, so that it can be decoded. */
    public ByteBuffer intactBatch() throws IOException {
        ByteBuffer batch = batch();
        if (!BatchHeader.isIntact(batch, 0, size)) {
            throw corrupt("starts a record batch that does not match its checksum");
        }
        return batch;
    }

    private void load(int bytes) throws IOException {
        long offset = position - windowAt;
        if (offset < 0 || offset + bytes > window.limit()) {
            // A read beyond the end of the file costs a second system call.
            window.clear().limit(Math.min(window.capacity(), end - position));
            file.read(window, position);
            window.flip();
            windowAt = position;
            offset = 0;
        }
        if (offset + bytes > window.limit()) {
            throw corrupt("starts an incomplete batch header");
        }
        at = (int) offset;
    }

    private LogCorruptException corrupt(String problem) {
        return new LogCorruptException("position " + position + " of " + file.description() + " " + problem
                + ": restore the file from a copy or a replica, or delete this replica of the partition");
    }

    /** Returns the position of the current batch in the segment. */
    public int position() {
        return position;
    }

    public int sizeInBytes() {
        return size;
    }

    public long baseOffset() {
        return BatchHeader.baseOffset(window, at);
    }

    public long lastOffset() {
        return BatchHeader.lastOffset(window, at);
    }

    public long maxTimestamp() {
        return BatchHeader.maxTimestamp(window, at);
    }

    public int leaderEpoch() {
        return BatchHeader.leaderEpoch(window, at);
    }

    public boolean isControl() {
        return BatchHeader.isControl(window, at);
    }

    public long producerId() {
        return BatchHeader.producerId(window, at);
    }

    /**
     * Returns the buffer that holds the current header at {@link #headerAt}, for {@link BatchHeader}. Valid until the
     * next call of {@link #next}.
     */
    public ByteBuffer header() {
        return window;
    }

    public int headerAt() {
        return at;
    }
}
