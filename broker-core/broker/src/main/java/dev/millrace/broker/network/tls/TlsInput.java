package dev.millrace.broker.network.tls;

import dev.millrace.broker.network.memory.AllocationFailedException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Owns the received bytes of a TLS connection until their record is complete. Connection's loop only. */
final class TlsInput {

    /** A content type, a version and a length. */
    private static final int HEADER_BYTES = 5;

    private static final int LENGTH_OFFSET = 3;

    /** RFC 5246, 6.2.3. */
    private static final int LENGTH_MAX = (1 << 14) + 2048;

    private static final int CHANGE_CIPHER_SPEC = 20;
    private static final int APPLICATION_DATA = 23;

    private @Nullable ByteBuf held;

    /** Returns whether the engine can judge the next bytes: they are a whole record, or can't become one. */
    static boolean hasRecord(ByteBuffer bytes) {
        if (bytes.remaining() < HEADER_BYTES) {
            return false;
        }
        int length = Short.toUnsignedInt(bytes.getShort(bytes.position() + LENGTH_OFFSET));
        return bytes.remaining() >= HEADER_BYTES + length || length > LENGTH_MAX || !isTls(bytes.get(bytes.position()));
    }

    static boolean isTls(byte firstOfRecord) {
        return firstOfRecord >= CHANGE_CIPHER_SPEC && firstOfRecord <= APPLICATION_DATA;
    }

    /** Returns the held bytes and the new ones, in a buffer of the loop. Pass it to {@link #keep} afterwards. */
    ByteBuffer take(ByteBuf more) {
        ByteBuffer all = TlsBuffers.ofLoop().received(bytesHeld() + more.readableBytes());
        if (held != null) {
            copy(held, all);
            release();
        }
        copy(more, all);
        return all.flip();
    }

    private static void copy(ByteBuf from, ByteBuffer to) {
        int count = from.readableBytes();
        from.getBytes(from.readerIndex(), to.array(), to.arrayOffset() + to.position(), count);
        to.position(to.position() + count);
    }

    /** Holds the remaining bytes until more arrive. */
    void keep(ByteBuffer rest, ByteBufAllocator allocator) {
        if (rest.hasRemaining()) {
            held = AllocationFailedException.allocate(() -> allocator.directBuffer(rest.remaining()))
                    .writeBytes(rest);
        }
    }

    int bytesHeld() {
        return held == null ? 0 : held.readableBytes();
    }

    void release() {
        if (held != null) {
            held.release();
            held = null;
        }
    }
}
