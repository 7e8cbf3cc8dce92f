package dev.millrace.broker.network.tls;

import dev.millrace.broker.network.memory.AllocationFailedException;
import dev.millrace.broker.network.memory.LogSliceRegion;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts and sends the writes of a TLS connection, one chunk at a time: the next is read from its file only when the
 * socket has taken the last. A client that never reads therefore holds one chunk, however much it has fetched.
 * Connection's loop only.
 */
final class TlsOutput {

    /** After this many chunks, the other connections of the loop have their turn. */
    private static final int CHUNKS_PER_TURN = 16;

    /** Estimates the header and tag of the records in a chunk. */
    private static final int OVERHEAD_PART = 256;

    private static final int OVERHEAD_BYTES_MIN = 128;

    /** A peer can ask for any number of key updates without reading the answers. */
    private static final int UNSENT_CONTROL_RECORDS_MAX = 64;

    /** @param message a {@link ByteBuf} or a {@link LogSliceRegion} */
    private record Write(Object message, ChannelPromise promise) {}

    private final ChannelHandlerContext context;
    private final TlsHandler.Owner owner;
    private final ArrayDeque<Write> writes = new ArrayDeque<>(2);

    /** Null before the end of the handshake and after closing. */
    private @Nullable SSLEngine engine;

    private boolean isChunkUnsent;
    private int unsentControlRecords;
    private boolean inFlush;
    private boolean closed;

    TlsOutput(ChannelHandlerContext context, TlsHandler.Owner owner) {
        this.context = context;
        this.owner = owner;
    }

    void open(SSLEngine established) {
        engine = established;
    }

    /** Takes ownership of the message. */
    void add(Object message, ChannelPromise promise) {
        writes.add(new Write(message, promise));
        if (closed) {
            close();
        }
    }

    /** Sends as much as the socket takes; the rest follows by itself. */
    void flush() {
        if (inFlush) {
            return;
        }
        inFlush = true;
        try {
            if (unsentControlRecords > 0) {
                context.flush();
            }
            for (int chunks = 0; engine != null && !isChunkUnsent && !writes.isEmpty(); chunks++) {
                if (chunks == CHUNKS_PER_TURN) {
                    context.executor().execute(this::flush);
                    break;
                }
                sendChunk(engine);
            }
        } catch (Throwable e) {
            // A part of the stream is lost.
            engine = null;
            context.fireExceptionCaught(e);
        } finally {
            inFlush = false;
        }
    }

    private void sendChunk(SSLEngine established) throws IOException {
        ByteBuffer plain = TlsBuffers.ofLoop().chunk(Math.min(owner.chunkBytesMax(), TlsBuffers.CHUNK_BYTES_MAX));
        int completed = 0;
        for (Write write : writes) {
            if (!copy(write.message(), plain)) {
                break;
            }
            completed++;
        }
        ByteBuf records = encrypt(established, plain.flip());
        List<ChannelPromise> promises = new ArrayList<>(completed);
        while (promises.size() < completed) {
            Write write = writes.remove();
            ReferenceCountUtil.release(write.message());
            promises.add(write.promise());
        }
        int bytes = records.capacity();
        isChunkUnsent = true;
        owner.onUnsent(bytes);
        context.writeAndFlush(records).addListener(sent -> onChunkSent(bytes, promises, sent.cause()));
    }

    /** Returns whether the message is used up. */
    private static boolean copy(Object message, ByteBuffer plain) throws IOException {
        if (message instanceof LogSliceRegion region) {
            return region.copyTo(plain);
        }
        ByteBuf bytes = (ByteBuf) message;
        int count = Math.min(bytes.readableBytes(), plain.remaining());
        plain.put(bytes.nioBuffer(bytes.readerIndex(), count));
        return !bytes.skipBytes(count).isReadable();
    }

    private ByteBuf encrypt(SSLEngine established, ByteBuffer plain) throws SSLException {
        ByteBuf records = allocate(plain.remaining() + plain.remaining() / OVERHEAD_PART + OVERHEAD_BYTES_MIN);
        try {
            while (plain.hasRemaining()) {
                ByteBuffer record = wrap(established, plain);
                if (!record.hasRemaining()) {
                    throw new SSLException("the TLS session has ended");
                }
                if (records.writableBytes() < record.remaining()) {
                    AllocationFailedException.allocate(() -> records.ensureWritable(record.remaining()));
                }
                records.writeBytes(record);
            }
            return records;
        } catch (Throwable e) {
            records.release();
            throw e;
        }
    }

    /** Returns the next record, in a buffer of the loop; empty if the engine has none. */
    private static ByteBuffer wrap(SSLEngine engine, ByteBuffer plain) throws SSLException {
        ByteBuffer record = TlsBuffers.ofLoop().record(engine.getSession().getPacketBufferSize());
        if (engine.wrap(plain, record).getStatus() == SSLEngineResult.Status.BUFFER_OVERFLOW) {
            throw new SSLException("a record exceeds the size that the TLS engine has announced");
        }
        return record.flip();
    }

    private ByteBuf allocate(int bytes) {
        return AllocationFailedException.allocate(() -> context.alloc().directBuffer(bytes));
    }

    private void onChunkSent(int bytes, List<ChannelPromise> promises, @Nullable Throwable failure) {
        isChunkUnsent = false;
        owner.onUnsent(-bytes);
        if (failure == null) {
            promises.forEach(ChannelPromise::trySuccess);
            flush();
        } else {
            engine = null;
            promises.forEach(promise -> promise.tryFailure(failure));
            context.channel().close();
        }
    }

    /** Writes the engine's next handshake message or alert, for the next {@link #flush}. Returns false if it has none. */
    boolean writeControl(SSLEngine source) throws SSLException {
        if (unsentControlRecords == UNSENT_CONTROL_RECORDS_MAX) {
            throw new SSLException("the peer does not read the answers to its handshake messages");
        }
        ByteBuffer record = wrap(source, ByteBuffer.allocate(0));
        if (!record.hasRemaining()) {
            return false;
        }
        unsentControlRecords++;
        context.write(allocate(record.remaining()).writeBytes(record)).addListener(sent -> unsentControlRecords--);
        return true;
    }

    /** Fails all writes that are not encrypted yet, and all later ones. */
    void close() {
        closed = true;
        engine = null;
        while (!writes.isEmpty()) {
            Write write = writes.remove();
            ReferenceCountUtil.release(write.message());
            if (!write.promise().isVoid()) {
                write.promise().tryFailure(new ClosedChannelException());
            }
        }
    }
}
