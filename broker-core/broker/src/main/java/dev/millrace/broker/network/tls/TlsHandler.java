package dev.millrace.broker.network.tls;

import dev.millrace.broker.network.memory.AllocationFailedException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs TLS on one connection, as the first handler of its pipeline. The next handler sees plain bytes only, and none
 * before the handshake has succeeded.
 *
 * <p>Netty's SslHandler starts reads by itself, encrypts all that was written at once, and takes no file regions. This
 * handler reads only on request and reports each byte that it holds, so the memory limits are those of plain connections.
 * Connection's loop only.
 */
public final class TlsHandler extends ChannelDuplexHandler {

    /** The handler's name in a pipeline. */
    public static final String NAME = "tls";

    static final int HANDSHAKE_SECONDS_MAX = 30;

    /** The JDK accepts 32 KiB for one message, and only two messages can be large. */
    static final int HANDSHAKE_BYTES_MAX = 96 << 10;

    /** Closing a socket with unread bytes resets it, and the peer would miss the alert that says why it was refused. */
    static final int LINGER_MS = 100;

    private static final Logger LOG = LoggerFactory.getLogger(TlsHandler.class);

    /** Adapts the handler to a listener's connection, or to a connection to another node. Connection's loop only. */
    public interface Owner {
        boolean isClient();

        /** Returns the engine. A server is asked when the first bytes arrive. */
        SSLEngine onHandshake() throws SSLException;

        /** Runs before the first plain bytes. An exception refuses the connection. */
        void onEstablished(SSLSession session) throws SSLException;

        /** Must close the connection. */
        void onFailed(SSLException cause);

        /** Reports the size of the incomplete record. */
        default void onHeld(int bytes) {}

        /** Reports a change of the encrypted bytes that wait for the socket. */
        default void onUnsent(int change) {}

        /** Returns how many plain bytes may be encrypted ahead of the socket. */
        default int chunkBytesMax() {
            return TlsBuffers.CHUNK_BYTES_MAX;
        }
    }

    private enum State {
        HANDSHAKING,
        /** Another thread works on the handshake and owns the engine. */
        COMPUTING,
        OPEN,
        /** The peer has sent close_notify. The connection closes once the next handler wants more. */
        ENDED,
        /** An alert was sent, and input is dropped. */
        FAILED,
        CLOSED
    }

    private final Owner owner;
    private final Executor handshakes;
    private final TlsInput input = new TlsInput();

    @SuppressWarnings("NullAway.Init") // set in handlerAdded, before any other callback
    private ChannelHandlerContext context;

    @SuppressWarnings("NullAway.Init") // set in handlerAdded, before any other callback
    private TlsOutput output;

    private State state = State.HANDSHAKING;
    private @Nullable SSLEngine engine;
    private @Nullable Future<?> deadline;
    private int handshakeBytes;

    /** @param handshakes runs key exchanges and signatures, which take milliseconds */
    public TlsHandler(Owner owner, Executor handshakes) {
        this.owner = owner;
        this.handshakes = handshakes;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
        output = new TlsOutput(ctx, owner);
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        deadline = ctx.executor()
                .schedule(
                        () -> fail(
                                new SSLException("the handshake took more than " + HANDSHAKE_SECONDS_MAX + " seconds")),
                        HANDSHAKE_SECONDS_MAX,
                        TimeUnit.SECONDS);
        ctx.fireChannelActive();
        if (owner.isClient()) {
            receive(Unpooled.EMPTY_BUFFER);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            receive(bytes);
        } finally {
            bytes.release();
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        switch (state) {
            case HANDSHAKING, FAILED -> ctx.read();
            case COMPUTING -> {}
            case OPEN, ENDED, CLOSED -> ctx.fireChannelReadComplete();
        }
    }

    @Override
    public void read(ChannelHandlerContext ctx) {
        if (state == State.ENDED) {
            close(ctx, ctx.newPromise());
        } else {
            ctx.read();
        }
    }

    private void receive(ByteBuf bytes) {
        if (state == State.ENDED || isOver()) {
            return;
        }
        ByteBuf plain = Unpooled.EMPTY_BUFFER;
        try {
            ByteBuffer records = input.take(bytes);
            if (state == State.HANDSHAKING) {
                shakeHands(records);
            }
            if (state == State.OPEN && TlsInput.hasRecord(records)) {
                plain = AllocationFailedException.allocate(() -> context.alloc().directBuffer(records.remaining()));
                decrypt(records, plain);
            }
            if (!isOver()) {
                input.keep(records, context.alloc());
            }
            if (Math.max(handshakeBytes, input.bytesHeld()) > HANDSHAKE_BYTES_MAX) {
                throw new SSLException("the handshake has more than " + HANDSHAKE_BYTES_MAX + " bytes");
            }
        } catch (Throwable e) {
            plain.release();
            fail(e);
            return;
        }
        owner.onHeld(input.bytesHeld());
        output.flush();
        if (plain.isReadable()) {
            context.fireChannelRead(plain);
        } else {
            plain.release();
        }
    }

    private boolean isOver() {
        return state == State.FAILED || state == State.CLOSED;
    }

    private void shakeHands(ByteBuffer records) throws SSLException {
        if (engine == null) {
            SSLEngine created = owner.onHandshake();
            engine = created;
            if (owner.isClient()) {
                compute(created::beginHandshake);
            } else {
                created.beginHandshake();
            }
        }
        SSLEngine current = engine;
        while (state == State.HANDSHAKING) {
            switch (current.getHandshakeStatus()) {
                case NEED_TASK -> compute(() -> runTasks(current));
                case NEED_WRAP -> writeAnswer(current);
                case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
                    if (!TlsInput.hasRecord(records)) {
                        return;
                    }
                    readHandshake(current, records);
                }
                case FINISHED, NOT_HANDSHAKING -> establish(current);
            }
        }
    }

    private void readHandshake(SSLEngine current, ByteBuffer records) throws SSLException {
        if (handshakeBytes == 0 && !TlsInput.isTls(records.get(records.position()))) {
            throw notTls(current, records);
        }
        ByteBuffer unused = TlsBuffers.ofLoop().record(current.getSession().getPacketBufferSize());
        SSLEngineResult result = current.unwrap(records, unused);
        if (result.getStatus() != SSLEngineResult.Status.OK || result.bytesProduced() > 0) {
            throw new SSLException("the peer has ended or broken the handshake: " + result.getStatus());
        }
        handshakeBytes += result.bytesConsumed();
    }

    /** The engine must see the bytes too: tools recognize a TLS port by its alert. */
    private static SSLException notTls(SSLEngine current, ByteBuffer records) {
        SSLException error =
                new SSLException("the peer does not speak TLS; its security.protocol must be SSL or SASL_SSL");
        try {
            current.unwrap(records, ByteBuffer.allocate(0));
        } catch (SSLException e) {
            error.addSuppressed(e);
        }
        return error;
    }

    private void writeAnswer(SSLEngine current) throws SSLException {
        if (!output.writeControl(current) && current.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
            throw new SSLException("the TLS engine makes no progress");
        }
    }

    private static void runTasks(SSLEngine current) {
        for (Runnable task = current.getDelegatedTask(); task != null; task = current.getDelegatedTask()) {
            task.run();
        }
    }

    private interface Step {
        void run() throws SSLException;
    }

    private void compute(Step step) {
        state = State.COMPUTING;
        handshakes.execute(() -> {
            Throwable failure = context.channel().isActive() ? attempt(step) : null;
            try {
                context.executor().execute(() -> onComputed(failure));
            } catch (RejectedExecutionException e) {
                LOG.debug("Handshake dropped, the connection's loop has stopped: channel={}", context.channel());
            }
        });
    }

    private static @Nullable Throwable attempt(Step step) {
        try {
            step.run();
            return null;
        } catch (Throwable e) {
            return e;
        }
    }

    private void onComputed(@Nullable Throwable failure) {
        if (state != State.COMPUTING || !context.channel().isActive()) {
            return;
        }
        state = State.HANDSHAKING;
        if (failure == null) {
            receive(Unpooled.EMPTY_BUFFER);
            context.pipeline().fireChannelReadComplete();
        } else {
            fail(failure);
        }
    }

    private void establish(SSLEngine current) throws SSLException {
        // An engine whose task has failed is not handshaking either. It throws that failure at its next use.
        output.writeControl(current);
        if (current.isInboundDone() || current.isOutboundDone()) {
            throw new SSLException("the peer has ended the handshake");
        }
        SSLSession session = current.getSession();
        context.channel().attr(TlsSessions.KEY).set(session);
        owner.onEstablished(session);
        Objects.requireNonNull(deadline).cancel(false);
        deadline = null;
        handshakeBytes = 0;
        state = State.OPEN;
        output.open(current);
    }

    /** Decrypts all whole records. Their plain bytes are fewer than the encrypted ones, so they fit. */
    private void decrypt(ByteBuffer records, ByteBuf plain) throws SSLException {
        SSLEngine current = Objects.requireNonNull(engine);
        ByteBuffer target = plain.nioBuffer(0, plain.capacity());
        int start = target.position();
        while (state == State.OPEN && TlsInput.hasRecord(records)) {
            SSLEngineResult result = current.unwrap(records, target);
            HandshakeStatus next = result.getHandshakeStatus();
            if (result.getStatus() == SSLEngineResult.Status.CLOSED) {
                state = State.ENDED;
                records.position(records.limit());
            } else if (result.getStatus() != SSLEngineResult.Status.OK) {
                throw new SSLException("a record is malformed: " + result.getStatus());
            } else if (next == HandshakeStatus.NEED_WRAP) {
                // A key update of TLS 1.3.
                writeAnswer(current);
            } else if (next != HandshakeStatus.NOT_HANDSHAKING && next != HandshakeStatus.FINISHED) {
                // It could change the client's certificate, and costs the server far more than the client.
                throw new SSLException("the peer asks for a renegotiation, which is not allowed");
            }
        }
        plain.writerIndex(target.position() - start);
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        output.add(message, promise);
    }

    @Override
    public void flush(ChannelHandlerContext ctx) {
        output.flush();
    }

    private void fail(Throwable cause) {
        if (isOver()) {
            return;
        }
        boolean ownsEngine = state != State.COMPUTING;
        state = State.FAILED;
        if (ownsEngine) {
            sendAlert();
        }
        if (cause instanceof SSLException refusal) {
            owner.onFailed(refusal);
        } else {
            context.fireExceptionCaught(cause);
        }
        release();
    }

    /** Sends the reason of a failure or close_notify, if the socket takes it at once. */
    private void sendAlert() {
        SSLEngine current = engine;
        if (current == null) {
            return;
        }
        try {
            current.closeOutbound();
            while (output.writeControl(current)) {
                context.flush();
            }
        } catch (SSLException | AllocationFailedException e) {
            LOG.debug("No TLS alert sent: channel={}, reason={}", context.channel(), e.getMessage());
        }
    }

    @Override
    public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
        if (state == State.FAILED) {
            ctx.executor().schedule(() -> ctx.close(promise), LINGER_MS, TimeUnit.MILLISECONDS);
            return;
        }
        boolean wasEstablished = state == State.OPEN || state == State.ENDED;
        state = State.CLOSED;
        release();
        if (wasEstablished) {
            sendAlert();
        }
        ctx.close(promise);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        state = State.CLOSED;
        // The next handler must learn of its failed writes first, as from a plain socket.
        release();
        ctx.fireChannelInactive();
    }

    private void release() {
        if (deadline != null) {
            deadline.cancel(false);
        }
        input.release();
        owner.onHeld(0);
        output.close();
    }
}
