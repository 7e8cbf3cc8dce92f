package dev.millrace.broker.network.tls;

import dev.millrace.broker.network.memory.AllocationFailedException;
import io.netty.util.concurrent.FastThreadLocal;
import java.nio.ByteBuffer;

/**
 * Owns the working buffers that all TLS connections of one loop share. The JDK's engine encrypts in place in its output
 * and decrypts in place in its input, and is fastest on arrays: so both are on the heap. A buffer's content is valid until
 * the next call for the same buffer. That loop only.
 */
final class TlsBuffers {

    /** The most plain bytes that one write to a socket carries. */
    static final int CHUNK_BYTES_MAX = 128 << 10;

    private static final FastThreadLocal<TlsBuffers> OF_LOOP = new FastThreadLocal<>() {
        @Override
        protected TlsBuffers initialValue() {
            return new TlsBuffers();
        }
    };

    /** Direct, because files are read into it. */
    private final ByteBuffer chunk = ByteBuffer.allocateDirect(CHUNK_BYTES_MAX);

    private ByteBuffer received = ByteBuffer.allocate(0);
    private ByteBuffer record = ByteBuffer.allocate(0);

    private TlsBuffers() {}

    static TlsBuffers ofLoop() {
        return AllocationFailedException.allocate(OF_LOOP::get);
    }

    /** Returns an empty buffer for exactly this many plain bytes to send. */
    ByteBuffer chunk(int bytes) {
        return chunk.clear().limit(bytes);
    }

    /** Returns an empty buffer for exactly this many received bytes. */
    ByteBuffer received(int bytes) {
        received = withRoom(received, bytes);
        return received.limit(bytes);
    }

    /** Returns an empty buffer for one record of at most this size. */
    ByteBuffer record(int bytesMax) {
        record = withRoom(record, bytesMax);
        return record;
    }

    private static ByteBuffer withRoom(ByteBuffer buffer, int bytes) {
        return buffer.capacity() >= bytes
                ? buffer.clear()
                : ByteBuffer.allocate(Math.max(bytes, 2 * buffer.capacity()));
    }
}
