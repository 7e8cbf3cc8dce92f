package dev.millrace.broker.network.memory;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.ArrayDeque;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.jspecify.annotations.Nullable;

/**
 * Splits the byte stream of a socket into frames: a four-byte size and that many bytes. A frame that arrives in one
 * piece is a slice of the receive buffer. Otherwise its first part is copied to a buffer of its own, and the rest is
 * read directly into that buffer. Connection's loop only.
 */
public final class FrameReader {

    /**
     * The buffer of a partial frame grows to at most this multiple of the received bytes, or to the size of the
     * previous frame. A client can't allocate memory by announcing a large frame and sending nothing.
     */
    private static final int GROWTH = 4;

    /** Above this size the buffer at most doubles. */
    private static final int LARGE_BYTES_MIN = 1 << 20;

    private static final int FIRST_ALLOCATION_BYTES_MIN = 1 << 10;
    private static final int FREE_MEMORY_PARTS = 16;

    /** The first two bytes that a TLS client sends. */
    private static final int TLS_HANDSHAKE = 0x1603;

    public static final String REQUEST_LIMIT = "socket.request.max.bytes or the memory for requests";

    private final ByteBufAllocator allocator;
    private final ArrayDeque<ByteBuf> received = new ArrayDeque<>(2);

    private int frameBytesMax;
    private String limitName = REQUEST_LIMIT;
    private long bytesReceived;
    private int bytesEncrypted;
    private long memoryFree = Long.MAX_VALUE;
    private int size;
    private int sizeBytesRead;
    private int lastSize;
    private @Nullable ByteBuf partial;

    /** The part of {@link #partial} that the next read from the socket fills. */
    private @Nullable ByteBuf readBuffer;

    public FrameReader(int frameBytesMax, ByteBufAllocator allocator) {
        this.frameBytesMax = frameBytesMax;
        this.allocator = allocator;
    }

    /** Changes the maximum size of the following frames. */
    public void limit(int bytesMax, String setting) {
        frameBytesMax = bytesMax;
        limitName = setting;
    }

    /** Sets the free request memory, which bounds how far a partial frame's buffer may grow ahead of its data. */
    public void setMemoryFree(long bytes) {
        memoryFree = bytes;
    }

    /** Sets the size of an incomplete TLS record, which counts as a part of the next frame. */
    public void setBytesEncrypted(int bytes) {
        bytesEncrypted = bytes;
    }

    /**
     * Returns the buffer for the next read, which avoids a copy; null if any buffer will do. The caller passes it to
     * {@link #add} after reading, or releases it if nothing was read.
     *
     * @param mayGrow whether the buffer may grow
     */
    public @Nullable ByteBuf nextReadBuffer(boolean mayGrow) {
        readBuffer = null;
        if (partial == null || !received.isEmpty()) {
            return null;
        }
        if (!partial.isWritable() && mayGrow) {
            partial.capacity(roomFor(partial.readableBytes()));
        }
        if (partial.isWritable()) {
            readBuffer = partial.retainedSlice(partial.writerIndex(), partial.writableBytes())
                    .clear();
        }
        return readBuffer;
    }

    /** Takes ownership of received bytes. */
    @SuppressWarnings("ReferenceEquality") // equal content is not enough: it must be the same buffer
    public void add(ByteBuf bytes) {
        if (bytes == readBuffer && partial != null) {
            partial.writerIndex(partial.writerIndex() + bytes.readableBytes());
            bytes.release();
        } else if (bytes.isReadable()) {
            received.add(bytes);
            bytesReceived += bytes.capacity();
        } else {
            bytes.release();
        }
        readBuffer = null;
    }

    /**
     * Returns the next complete frame without its size field; the caller releases it. Returns null if more bytes are
     * needed.
     *
     * @throws InvalidRequestException when the frame size is negative or exceeds the limit
     */
    public @Nullable ByteBuf next() {
        ByteBuf frame = partial == null ? null : ifComplete(partial);
        while (frame == null && !received.isEmpty()) {
            ByteBuf from = received.element();
            readSize(from);
            if (sizeBytesRead == Integer.BYTES) {
                frame = readBody(from);
            }
            if (!from.isReadable()) {
                ByteBuf read = received.remove();
                bytesReceived -= read.capacity();
                read.release();
            }
        }
        return frame;
    }

    /** Returns whether part of a frame has been received. */
    public boolean hasPartialFrame() {
        return sizeBytesRead > 0 || !received.isEmpty() || bytesEncrypted > 0;
    }

    /** Returns the memory held by bytes that are not yet part of a complete frame. */
    public long bytesHeld() {
        return bytesEncrypted + bytesReceived + (partial == null ? 0 : partial.capacity());
    }

    private void readSize(ByteBuf from) {
        while (sizeBytesRead < Integer.BYTES && from.isReadable()) {
            size = size << Byte.SIZE | from.readUnsignedByte();
            sizeBytesRead++;
        }
        // Checked on every call: next() can be called again before the connection closes.
        if (sizeBytesRead == Integer.BYTES && (size < 0 || size > frameBytesMax)) {
            if (size >>> Short.SIZE == TLS_HANDSHAKE) {
                throw new InvalidRequestException(
                        "the client speaks TLS, but the listener does not; check its security.protocol");
            }
            throw new InvalidRequestException(
                    "a request of " + size + " bytes exceeds the limit of " + frameBytesMax + ", set by " + limitName);
        }
    }

    private @Nullable ByteBuf readBody(ByteBuf from) {
        if (partial == null && from.readableBytes() >= size) {
            return done(from.readRetainedSlice(size));
        }
        if (partial == null) {
            partial = allocator.directBuffer(roomFor(from.readableBytes()), size);
        }
        int count = Math.min(from.readableBytes(), size - partial.readableBytes());
        if (count > partial.writableBytes()) {
            partial.capacity(roomFor(partial.readableBytes() + count));
        }
        partial.writeBytes(from, count);
        return ifComplete(partial);
    }

    private @Nullable ByteBuf ifComplete(ByteBuf frame) {
        return frame.readableBytes() == size ? done(frame) : null;
    }

    private int roomFor(int bytes) {
        long small = Math.min((long) bytes * GROWTH, LARGE_BYTES_MIN);
        long likely = Math.max(Math.max(small, bytes * 2L), lastSize);
        long ahead = Math.min(likely - bytes, Math.max(0, memoryFree) / FREE_MEMORY_PARTS);
        return (int) Math.min(size, Math.max(FIRST_ALLOCATION_BYTES_MIN, bytes + ahead));
    }

    private ByteBuf done(ByteBuf frame) {
        lastSize = size;
        size = 0;
        sizeBytesRead = 0;
        partial = null;
        return frame;
    }

    /** Releases all bytes that are not part of a complete frame. */
    public void close() {
        received.forEach(ByteBuf::release);
        received.clear();
        bytesReceived = 0;
        if (partial != null) {
            partial.release();
            partial = null;
        }
    }
}
