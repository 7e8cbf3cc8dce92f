package dev.millrace.broker.network;

import dev.millrace.broker.network.memory.FrameReader;
import dev.millrace.broker.network.memory.RequestMemory;
import dev.millrace.broker.peer.ConnectionRefusedException;
import dev.millrace.broker.thread.FatalErrorHandler;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.apache.kafka.clients.NodeApiVersions;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.jspecify.annotations.Nullable;

/** Runs one outgoing connection: negotiates the API versions, logs in, then carries one call at a time. Its pool's loop only. */
final class PeerConnection extends ChannelInboundHandlerAdapter {
    /** Supported since Apache Kafka 2.4, and so by every KRaft node. */
    private static final short API_VERSIONS_VERSION = 3;

    private static final int RESPONSE_BYTES_MAX = 1 << 30;

    private final String clientId;
    private final String address;
    private final @Nullable PeerLogin login;
    private final Runnable onFree;
    private final FatalErrorHandler fatal;
    private @Nullable Channel channel;
    private @Nullable FrameReader frames;
    private @Nullable NodeApiVersions versions;
    private @Nullable PeerCall call;
    private @Nullable RequestHeader sent;
    private int correlationId;
    private boolean closed;

    /**
     * @param login null if the listener has no SASL
     * @param onFree runs when the connection has become idle or closed
     */
    PeerConnection(
            String clientId, String address, @Nullable PeerLogin login, Runnable onFree, FatalErrorHandler fatal) {
        this.clientId = clientId;
        this.address = address;
        this.login = login;
        this.onFree = onFree;
        this.fatal = fatal;
    }

    boolean isIdle() {
        return call == null && !closed;
    }

    /** Returns whether the handshake, the versions and the login are complete. */
    boolean isReady() {
        return versions != null && (login == null || login.isComplete());
    }

    boolean isClosed() {
        return closed;
    }

    boolean carries(PeerCall other) {
        return call == other;
    }

    /** @param handler this connection, behind TLS if the listener has it */
    void connect(Bootstrap bootstrap, ChannelHandler handler, InetSocketAddress remote) {
        if (remote.isUnresolved()) {
            close(new NetworkException("The host name of " + address + " can't be resolved."));
        }
        if (closed) {
            return;
        }
        ChannelFuture connecting = bootstrap.handler(handler).connect(remote);
        channel = connecting.channel();
        connecting.addListener(result -> {
            Throwable cause = result.cause();
            if (cause != null) {
                close(
                        cause instanceof ConnectException && !(cause instanceof ConnectTimeoutException)
                                ? new ConnectionRefusedException(address)
                                : lost(cause));
            }
        });
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        frames = new FrameReader(RESPONSE_BYTES_MAX, context.alloc());
        // The requests bound the size of their responses, so these need no budget.
        ReceiveBuffers.install(context.channel(), new RequestMemory(Long.MAX_VALUE), frames);
        write(new ApiVersionsRequest.Builder().build(API_VERSIONS_VERSION));
    }

    void send(PeerCall next) {
        call = next;
        if (!isReady()) {
            return;
        }
        if (next.isDone()) {
            free(); // It has timed out during the setup.
            return;
        }
        AbstractRequest.Builder<?> request = next.request;
        NodeApiVersions offered = Objects.requireNonNull(versions);
        try {
            int bytes = write(request.build(offered.latestUsableVersion(
                    request.apiKey(), request.oldestAllowedVersion(), request.latestAllowedVersion())));
            if (next.traffic != null) {
                next.traffic.onRequest(bytes);
            }
        } catch (UnsupportedVersionException e) {
            close(e);
        }
    }

    /** Returns the size of the frame. */
    int write(AbstractRequest request) {
        Channel open = Objects.requireNonNull(channel);
        sent = new RequestHeader(request.apiKey(), request.version(), clientId, ++correlationId);
        ByteBuffer bytes = request.serializeWithHeader(sent);
        int size = Integer.BYTES + bytes.remaining();
        open.writeAndFlush(
                open.alloc().directBuffer(size).writeInt(bytes.remaining()).writeBytes(bytes), open.voidPromise());
        return size;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        FrameReader reader = Objects.requireNonNull(frames);

        reader.add((ByteBuf) message);
        ByteBuf frame = reader.next();
        if (frame != null) {
            try {
                onFrame(
                        frame,
                        Objects.requireNonNull(call, "a response without a request"),
                        Objects.requireNonNull(sent));
            } finally {
                frame.release();
            }
        }
    }

    private void onFrame(ByteBuf frame, PeerCall current, RequestHeader header) {
        if (versions == null) {
            ApiVersionsResponseData offered = (ApiVersionsResponseData)
                    AbstractResponse.parseResponse(frame.nioBuffer(), header).data();
            versions = new NodeApiVersions(offered.apiKeys(), offered.supportedFeatures());
            if (login == null) {
                send(current);
            } else {
                write(login.handshake());
            }
        } else if (login != null && !login.isComplete()) {
            login.onResponse(AbstractResponse.parseResponse(frame.nioBuffer(), header), this);
        } else {
            current.answer(frame, header);
            free();
        }
    }

    private void free() {
        call = null;
        onFree.run();
    }

    void onLoggedIn() {
        send(Objects.requireNonNull(call));
    }

    /** Runs a step of the login unless the connection is closed, and handles its exceptions. */
    void run(Runnable step) {
        try {
            if (!closed) {
                step.run();
            }
        } catch (RuntimeException | Error e) {
            Objects.requireNonNull(channel).pipeline().fireExceptionCaught(e);
        }
    }

    /** Closes an idle connection whose session ends soon. The next call then logs in on a new one. */
    void retireIfSessionEnds() {
        if (isIdle() && login != null && login.isEnding()) {
            closed = true;
            Objects.requireNonNull(channel).close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (frames != null) {
            frames.close();
        }
        close(new NetworkException(address + " has closed the connection."));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof Error) {
            fatal.onError("connection to " + address, cause);
        }
        close(lost(cause));
    }

    private NetworkException lost(Throwable cause) {
        return new NetworkException("The connection to " + address + " has failed: " + cause, cause);
    }

    /** Closes the connection without running a callback. */
    void abandon() {
        if (call != null) {
            call.abandon();
        }
        close(new NetworkException("This node is stopping."));
    }

    void close(ApiException error) {
        if (closed) {
            return;
        }
        closed = true;
        if (channel != null) {
            channel.close();
        }
        if (call != null) {
            call.fail(error);
        }
        onFree.run();
    }
}
