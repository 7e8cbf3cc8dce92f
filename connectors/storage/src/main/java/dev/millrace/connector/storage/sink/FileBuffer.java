package dev.millrace.connector.storage.sink;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Holds the end of a file in memory. Writing to it can't fail, which keeps a compressor above it intact; {@link #drainTo} can,
 * and continues at the same byte when it is called again. So a full disk leaves no half row.
 */
final class FileBuffer extends OutputStream {

    /** Takes some of the bytes. */
    interface Target {
        void write(ByteBuffer bytes) throws IOException;
    }

    private byte[] bytes = new byte[0];
    private int start;
    private int end;
    private long total;

    @Override
    public void write(int b) {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] from, int offset, int length) {
        if (end + length > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, end + length));
        }
        System.arraycopy(from, offset, bytes, end, length);
        end += length;
        total += length;
    }

    int size() {
        return end - start;
    }

    /** Returns the number of bytes written so far. */
    long total() {
        return total;
    }

    void drainTo(Target channel) throws IOException {
        ByteBuffer rest = ByteBuffer.wrap(bytes, start, end - start);
        try {
            while (rest.hasRemaining()) {
                channel.write(rest);
            }
        } finally {
            start = rest.position();
        }
        start = 0;
        end = 0;
    }

    /** Drains the buffer and gives up its memory. */
    void releaseTo(Target channel) throws IOException {
        drainTo(channel);
        bytes = new byte[0];
    }
}
