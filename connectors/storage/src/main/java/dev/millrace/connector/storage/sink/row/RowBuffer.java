package dev.millrace.connector.storage.sink.row;

import dev.millrace.rows.connect.JsonWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Collects the bytes of one row after the other. One thread. */
public final class RowBuffer extends OutputStream {

    private static final int FIRST_BYTES = 1024;
    private static final int KEPT_BYTES_MAX = 1 << 20;

    private ByteBuffer bytes = ByteBuffer.allocate(FIRST_BYTES);

    public void clear() {
        bytes = bytes.capacity() > KEPT_BYTES_MAX ? ByteBuffer.allocate(FIRST_BYTES) : bytes.clear();
    }

    /** Returns the buffer, with room for so many more bytes. */
    public ByteBuffer room(int length) {
        if (bytes.remaining() < length) {
            bytes = ByteBuffer.allocate(Math.max(2 * bytes.capacity(), bytes.position() + length))
                    .put(bytes.flip());
        }
        return bytes;
    }

    @Override
    public void write(int b) {
        room(1).put((byte) b);
    }

    /** @throws IOException for too much text: a short record can have that, since 1e99999 is written out */
    @Override
    public void write(byte[] from, int offset, int length) throws IOException {
        if (length > JsonWriter.LENGTH_MAX - bytes.position()) {
            throw new IOException("the record is too long for the memory; give Java a larger heap");
        }
        room(length).put(from, offset, length);
    }

    public byte[] toBytes() {
        return Arrays.copyOf(bytes.array(), bytes.position());
    }
}
