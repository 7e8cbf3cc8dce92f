package dev.millrace.broker.network;

import dev.millrace.broker.config.SecuritySettings;
import dev.millrace.broker.network.memory.AllocationFailedException;
import dev.millrace.broker.network.memory.ConnectionBackpressure;
import dev.millrace.broker.network.memory.ConnectionMemory;
import dev.millrace.broker.network.memory.FrameReader;
import dev.millrace.broker.quota.ClientQuotas;
import dev.millrace.broker.request.ApiHandlers;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.wire.RequestCodec;
import dev.millrace.broker.wire.ResponseCodec;
import dev.millrace.broker.wire.ResponseFrame;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one client connection: reads requests, passes them to their handlers, and sends the responses in the order of
 * the requests. Handles one request at a time, apart from the exceptions in {@link ResponseQueue#canHandle}.
 * Connection's loop only, unless a method says otherwise.
 *
 * <p>Reads from the socket only while the requests and responses in flight are within bounds. A client that sends
 * without reading is therefore slowed down by TCP and can't exhaust the broker's memory:
 *
 * <pre>
 *   socket -> FrameReader -> decode -> handler ~~ any thread ~~> encode -> in flight, in request order -> socket
 *      ^                                                                              |
 *      +---------------------------- read on, while within bounds --------------------+
 * </pre>
 */
final class Connection extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    /** Replaced when ApiVersions reports the client's software, and by a login. */
    private ApiRequest.Peer peer;

    private final IdleTimeout idleTimeout;
    private final ApiHandlers table;
    private final ClientQuotas quotas;
    private final Throttle throttle;
    private final RequestCodec codec;
    private final Connections all;
    private final ListenerRequests requests;
    private final FrameReader frames;
    private final ConnectionMemory memory;
    private final StalledRequestTimeout stalledRequest;
    private final int requestBytesMax;
    private final int structuredBytesMax;
    private final ConnectionBackpressure backpressure;

    @SuppressWarnings("NullAway.Init") // set in handlerAdded, before any other callback
    private ChannelHandlerContext context;

    @SuppressWarnings("NullAway.Init") // set in handlerAdded, before any other callback
    private ResponseQueue responses;

    /** Sees every frame before the handlers do; null on a listener without SASL. */
    private @Nullable ConnectionLogin login;

    /** A request that must wait until earlier requests are answered. */
    private @Nullable ByteBuf deferred;

    /** Allows another thread to write the next response; null while only the loop may write. Read by any thread. */
    private volatile @Nullable SocketLease lease;

    /** Whether a large request waits for memory, or is being decoded or handled. No other request is taken then. */
    private boolean offLoop;

    /** The size of that request until it is decoded. */
    private int undecodedBytes;

    private boolean inRead;
    private boolean readPaused;

    private boolean draining;
    private boolean closed;

    Connection(
            ApiRequest.Peer peer,
            NetworkConfig config,
            ApiHandlers table,
            ClientQuotas quotas,
            Connections all,
            FrameReader frames) {
        this.quotas = quotas;
        this.throttle = new Throttle(this, quotas);
        this.peer = peer;
        this.idleTimeout = new IdleTimeout(this, config.idleMsMax(), System.nanoTime());
        this.table = table;
        this.codec = new RequestCodec(table.versions());
        this.all = all;
        this.requests = all.requestsOf(peer.listener());
        this.frames = frames;
        this.memory = new ConnectionMemory(all.requestMemory(), this::onMemoryFree);
        this.stalledRequest = new StalledRequestTimeout(this, memory);
        this.requestBytesMax = config.requestBytesMax();
        this.structuredBytesMax = config.structuredBytesMax();
        this.backpressure = new ConnectionBackpressure(all.requestMemory(), all.unsentResponses(), this::evict);
    }

    ApiRequest.Peer peer() {
        return peer;
    }

    /** Sets the principal of a connection without SASL, before its first request. */
    void identify(KafkaPrincipal principal) {
        peer = peer.with(principal);
    }

    /** Returns the time of the last traffic, by {@link System#nanoTime}. Any thread. */
    long lastActiveNanos() {
        return idleTimeout.lastActiveNanos();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
        responses = new ResponseQueue(this, ctx);
        if (SecuritySettings.usesSasl(peer.protocol())) {
            ListenerLogins logins = all.loginsOf(peer.listener());
            login = new ConnectionLogin(this, ctx, logins, table);
            memory.moveTo(logins.memory);
            frames.limit(logins.frameBytesMax, "sasl.server.max.receive.size");
        }
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        if (!all.add(this)) {
            closed = true;
            ctx.close();
            return;
        }
        idleTimeout.start(ctx.channel());
        if (login != null) {
            login.awaitMessage();
        }
        ctx.read();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        closed = true;
        idleTimeout.stop();
        if (login != null) {
            login.onClosed();
        }
        frames.close();
        if (deferred != null) {
            deferred.release();
            deferred = null;
        }
        responses.release();
        backpressure.onClosed();
        updateMemory();
        memory.leave();
        all.remove(this);
        table.onDisconnected(peer);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (closed) {
            bytes.release();
            return;
        }
        inRead = true;
        revokeLease();
        onActive();
        memory.onReceived(bytes.readableBytes());
        frames.setMemoryFree(memory.bytesFree());
        frames.add(bytes);
        handleFrames();
        updateMemory();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        inRead = false;
        ctx.flush();
        resumeReading();
    }

    /**
     * Handles every exception on this connection's loop. An Error can leave shared state inconsistent, because the loop
     * changes the shared request and response memory and may run tasks of a partition loop. It is therefore reported as
     * fatal.
     */
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof Error) {
            all.fatal().onError("connection " + peer.connectionId(), cause);
        }
        if (cause instanceof IOException) {
            LOG.debug("Connection lost: connection={}, reason={}", peer.connectionId(), cause.getMessage());
        } else if (!closed) {
            all.logClosed(peer, cause);
        }
        closed = true;
        ctx.close();
    }

    private boolean isFull() {
        return draining || offLoop || throttle.isMuted() || backpressure.isFull() || (login != null && login.isBusy());
    }

    private void updateMemory() {
        memory.set(frames.bytesHeld()
                + backpressure.requestBytes()
                + undecodedBytes
                + (deferred == null ? 0 : deferred.readableBytes())
                + (login == null ? 0 : login.bytesHeld()));
    }

    void onSoftware(ApiRequest.Software software) {
        peer = peer.with(software);
    }

    /** Lifts the limits for connections that have not logged in. */
    void onLoggedIn(KafkaPrincipal principal) {
        peer = peer.with(principal);
        memory.moveTo(all.requestMemory());
        frames.limit(requestBytesMax, FrameReader.REQUEST_LIMIT);
    }

    /** A message of the login has arrived; it holds memory until {@link #onLoginAnswered}. */
    void onLoginMessage() {
        memory.onRequestComplete(this);
    }

    void onLoginAnswered() {
        updateMemory();
        memory.onReleased(this);
        resumeIfPaused();
    }

    /** Handles buffered requests, then reads from the socket, as far as the limits allow. */
    private void resumeReading() {
        readPaused = false;
        handleFrames();
        updateMemory();
        if (closed) {
            return;
        }
        readPaused = isFull() || deferred != null || !memory.mayRead(frames.hasPartialFrame());
        if (!readPaused) {
            stalledRequest.watch();
            context.read();
        }
    }

    /** Continues reading after memory was released. Any thread. */
    private void onMemoryFree() {
        onLoop(this::resumeIfPaused, () -> {});
    }

    void resumeIfPaused() {
        if (readPaused && !closed && !isFull()) {
            resumeReading();
        }
    }

    /** Any thread. */
    private void evict() {
        onLoop(() -> closeFor("it does not read its responses while others need the memory"), () -> {});
    }

    void closeIdle() {
        if (!closed) {
            LOG.debug("Connection closed after connections.max.idle.ms: connection={}", peer.connectionId());
            context.close();
        }
    }

    void closeFor(String reason) {
        if (!closed) {
            all.logClosed(peer, reason);
            closed = true;
            context.close();
        }
    }

    private void handleFrames() {
        try {
            while (!closed && !isFull()) {
                ByteBuf frame = deferred == null ? AllocationFailedException.allocate(frames::next) : deferred;
                deferred = null;
                if (frame == null) {
                    offerLease();
                    return;
                }
                if (!responses.canHandle(frame)) {
                    deferred = frame;
                    return;
                }
                if (login == null || login.admits(frame)) {
                    handle(frame);
                }
            }
        } catch (ApiException e) {
            closeFor(String.valueOf(e.getMessage()));
        }
    }

    private void handle(ByteBuf frame) {
        long cost;
        try {
            cost = RequestCodec.cost(frame.nioBuffer(), structuredBytesMax);
        } catch (RuntimeException | Error e) {
            frame.release();
            throw e;
        }
        LargeRequests.Reservation reservation = null;
        if (cost > LargeRequests.UNCOUNTED_BYTES_MAX) {
            LargeRequests large = all.largeRequests(ApiKeys.forId(frame.getShort(frame.readerIndex())));
            reservation = cost > LargeRequests.ON_LOOP_BYTES_MAX ? null : large.tryShare(cost);
            if (reservation == null) {
                offLoop = true;
                undecodedBytes = frame.readableBytes();
                memory.onRequestComplete(frame);
                OffLoopRequest.start(this, frame, cost, large);
                return;
            }
        }
        RequestCodec.Decoded request;
        try {
            request = decode(frame.nioBuffer());
        } catch (RuntimeException | Error e) {
            frame.release();
            if (reservation != null) {
                reservation.release();
            }
            throw e;
        }
        InFlightRequest inFlight = begin(request, frame, reservation);
        dispatch(new ApiRequest<>(request.header(), request.body(), peer), inFlight);
    }

    /** Any thread. */
    RequestCodec.Decoded decode(ByteBuffer bytes) {
        return AllocationFailedException.allocate(() -> codec.decode(bytes));
    }

    private InFlightRequest begin(
            RequestCodec.Decoded request, ByteBuf frame, LargeRequests.@Nullable Reservation reservation) {
        InFlightRequest inFlight = new InFlightRequest(
                this, request, frame, reservation, requests.of(request.header().apiKey()));
        responses.add(inFlight);
        backpressure.onRequest(inFlight.bytesHeld());
        memory.onRequestComplete(inFlight);
        if (request.body() instanceof ApiVersionsRequest apiVersions) {
            onSoftware(ApiRequest.Software.of(apiVersions));
        } else if (reservation != null && request.body() instanceof FetchRequest fetch) {
            fetch.data().setMaxWaitMs(Math.min(fetch.maxWait(), reservation.waitMsMax()));
        }
        return inFlight;
    }

    /** The loop, or the thread of large requests. */
    private void dispatch(ApiRequest<?> request, InFlightRequest inFlight) {
        if (quotas.isEmpty()) {
            table.dispatch(request, inFlight);
            return;
        }
        inFlight.onHandling(System.nanoTime());
        table.dispatch(request, inFlight);
        inFlight.onHandled(System.nanoTime());
    }

    /** Any thread. */
    boolean isSocketOpen() {
        return context.channel().isOpen();
    }

    void onDroppedOffLoop() {
        undecodedBytes = 0;
        updateMemory();
    }

    /** Returns the call of the handler; null if the connection is closed. */
    @Nullable
    Runnable onDecodedOffLoop(RequestCodec.Decoded request, ByteBuf frame, LargeRequests.Reservation reservation) {
        if (closed) {
            return null;
        }
        undecodedBytes = 0;
        InFlightRequest inFlight = begin(request, frame, reservation);
        memory.onDecoded(frame, inFlight);
        updateMemory();
        ApiRequest<?> handled = new ApiRequest<>(request.header(), request.body(), peer);
        return () -> dispatch(handled, inFlight);
    }

    void onHandledOffLoop() {
        offLoop = false;
        if (closed) {
            // The handler may have registered the connection after its end was reported.
            table.onDisconnected(peer);
        } else {
            resumeReading();
            responses.flushSoon();
        }
    }

    /** Allows the thread that completes a pending fetch to send its response, if the loop has nothing else to write. */
    @SuppressWarnings("ReferenceEquality")
    private void offerLease() {
        InFlightRequest fetch = responses.onlyPendingFetch();
        if (lease == null
                && fetch != null
                && !fetch.isLarge()
                && isAllSent()
                && context.channel() instanceof ClientChannel socket
                && context.pipeline().firstContext() == context) {
            // The fetch holds no memory, and the loop may learn late of its response: let other connections proceed.
            memory.onReleased(fetch);
            lease = new SocketLease(this, socket);
        }
    }

    private void revokeLease() {
        SocketLease revoked = lease;
        lease = null;
        if (revoked != null && revoked.revoke()) {
            finish(Objects.requireNonNull(responses.onlyPendingFetch()), null);
        }
    }

    /** Sends or enqueues the response to a request. Any thread. */
    void onAnswer(InFlightRequest inFlight, ApiMessage answer) {
        SocketLease current = lease;
        if (current != null && quotas.isEmpty() && current.answer(inFlight, answer)) {
            return;
        }
        onLoop(() -> complete(inFlight, answer), () -> {
            ResponseCodec.release(answer);
            inFlight.releaseRequest();
        });
    }

    /**
     * Completes a request whose response was encoded by the holder of the socket lease. Any thread.
     *
     * @param unsent the part that the loop must still send; null if there is none
     */
    void onEncoded(InFlightRequest inFlight, @Nullable ResponseFrame unsent) {
        onLoop(() -> finish(inFlight, unsent), () -> {
            if (unsent != null) {
                unsent.release();
            }
        });
    }

    /**
     * Closes the connection after a request without a response failed: the client has no other way to notice. Any
     * thread.
     */
    void onUnanswerable(InFlightRequest inFlight) {
        onLoop(() -> closeUnanswered(inFlight), inFlight::releaseRequest);
    }

    /** Runs a task and handles its exceptions, which Netty would otherwise only log. Any thread. */
    void run(Runnable task) {
        try {
            task.run();
        } catch (Throwable e) {
            onLoop(() -> exceptionCaught(context, e), () -> all.logClosed(peer, e));
        }
    }

    Future<?> schedule(Runnable task, long delay, TimeUnit unit) {
        return context.executor().schedule(() -> run(task), delay, unit);
    }

    /** @param otherwise runs instead if the loop has stopped, which also closed the connection */
    void onLoop(Runnable task, Runnable otherwise) {
        if (context.executor().inEventLoop()) {
            task.run();
            return;
        }
        try {
            context.executor().execute(() -> run(task));
        } catch (RejectedExecutionException e) {
            LOG.debug("Response dropped, the connection's loop has stopped: connection={}", peer.connectionId());
            otherwise.run();
        }
    }

    private void complete(InFlightRequest inFlight, ApiMessage answer) {
        if (closed) {
            ResponseCodec.release(answer);
            releaseRequest(inFlight);
            return;
        }
        if (!inFlight.expectsResponse() && InFlightRequest.hasError(answer)) {
            closeUnanswered(inFlight);
            return;
        }
        if (!quotas.isEmpty()) {
            throttle.onAnswer(inFlight, answer);
        }
        finish(inFlight, inFlight.expectsResponse() ? encode(inFlight, answer) : null);
    }

    /** @param response null if nothing is left to send */
    private void finish(InFlightRequest inFlight, @Nullable ResponseFrame response) {
        releaseRequest(inFlight);
        if (closed) {
            if (response != null) {
                response.release();
            }
            return;
        }
        inFlight.complete(response);
        backpressure.onResponse(inFlight.bytesHeld());
        responses.sendReady();
        if (!inRead) {
            responses.flushSoon();
        }
    }

    private void releaseRequest(InFlightRequest inFlight) {
        backpressure.onReleased(inFlight.bytesHeld());
        inFlight.releaseRequest();
        updateMemory();
        memory.onReleased(inFlight);
    }

    private void closeUnanswered(InFlightRequest inFlight) {
        releaseRequest(inFlight);
        context.close();
    }

    /** Encodes a response; returns null after an error that closes the connection. Any thread. */
    @Nullable
    ResponseFrame encode(InFlightRequest inFlight, ApiMessage answer) {
        ResponseFrame response;
        try {
            response = ResponseEncoder.encode(
                    inFlight.request(), answer, context.alloc(), backpressure.copiedBytesMax(), peer.connectionId());
        } catch (OutOfMemoryError e) {
            onLoop(() -> closeFor(e.toString()), () -> {});
            return null;
        }
        if (response == null) {
            context.close();
        }
        return response;
    }

    void onWritten(InFlightRequest inFlight, @Nullable Throwable failure) {
        if (failure instanceof OutOfMemoryError) {
            // Netty ran out of memory while copying to a socket buffer. No shared state was being changed.
            closeFor(failure.toString());
        } else if (failure != null) {
            exceptionCaught(context, failure);
        }
        onSent(inFlight);
    }

    /** Records traffic on the connection. Any thread. */
    void onActive() {
        idleTimeout.onActive(System.nanoTime());
    }

    void onSent(InFlightRequest inFlight) {
        onActive();
        backpressure.onSent(inFlight.bytesHeld());
        if (draining) {
            closeIfDrained();
        } else {
            resumeIfPaused();
        }
    }

    /** Stops accepting requests, answers those in flight, and closes the connection. Any thread. */
    void drain() {
        onLoop(
                () -> {
                    draining = true;
                    closeIfDrained();
                },
                () -> {});
    }

    /** Closes the connection immediately. Any thread. */
    void close() {
        context.close();
    }

    /** Returns whether the socket has accepted every response handed to it. */
    private boolean isAllSent() {
        return backpressure.requests() == responses.size();
    }

    private void closeIfDrained() {
        if (isAllSent() && !responses.hasRequestsToDrain()) {
            context.close();
        }
    }
}
