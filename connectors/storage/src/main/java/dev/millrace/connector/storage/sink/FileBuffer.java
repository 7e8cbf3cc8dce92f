package dev.millrace.connector.storage.sink;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Holds the end of a file in memory. Writing to it can't fail, which keeps a compressor above it intact; {@link #drainTo} can,
 * and continues at the same byte when it is called again. So a full disk leaves no half row.
 */
final class FileBuffer extends OutputStream {

    /** Takes some of the bytes. */
    interface Target {
        void write(ByteBuffer bytes) throws IOException;
    }

    /** One array for a whole row group would be copied at each doubling, and again on its way to the disk. */
    private static final int CHUNK_BYTES_MAX = 256 << 10;

    private static final int CHUNK_BYTES_MIN = 1 << 10;

    /** Each has its bytes from its position to its limit. */
    private final Deque<ByteBuffer> chunks = new ArrayDeque<>();

    private int size;
    private long total;

    @Override
    public void write(int b) {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] from, int offset, int length) {
        size += length;
        for (int done = 0; done < length; ) {
            ByteBuffer last = chunks.peekLast();
            if (last == null || last.limit() == last.capacity()) {
                last = ByteBuffer.allocate(Math.min(CHUNK_BYTES_MAX, Math.max(CHUNK_BYTES_MIN, size)))
                        .limit(0);
                chunks.add(last);
            }
            int part = Math.min(length - done, last.capacity() - last.limit());
            System.arraycopy(from, offset + done, last.array(), last.limit(), part);
            last.limit(last.limit() + part);
            done += part;
        }
        total += length;
    }

    int size() {
        return size;
    }

    /** Returns the number of bytes written so far. */
    long total() {
        return total;
    }

    void drainTo(Target channel) throws IOException {
        while (size > 0) {
            ByteBuffer first = chunks.element();
            int before = first.position();
            try {
                channel.write(first);
            } finally {
                size -= first.position() - before;
            }
            if (size == 0) {
                first.clear().limit(0);
            } else if (!first.hasRemaining()) {
                chunks.remove();
            }
        }
    }

    /** Drains the buffer and gives up its memory. */
    void releaseTo(Target channel) throws IOException {
        drainTo(channel);
        chunks.clear();
    }
}
