package dev.millrace.broker.cluster.world;

import dev.millrace.broker.peer.ConnectionRefusedException;
import dev.millrace.broker.request.ApiHandlers;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.statemachine.Loop;
import dev.millrace.broker.statemachine.ResponseCallback;
import dev.millrace.broker.wire.RequestCodec;
import dev.millrace.broker.wire.ResponseCodec;
import dev.millrace.broker.wire.ResponseFrame;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** A bound port. It decodes requests and encodes responses with the real codecs. Requests wait until it has handlers. */
public final class VirtualListener {
    private static final ByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);

    private final VirtualProcess process;
    private final Loop loop;
    private final ApiRequest.Peer peer;
    private final Set<Exchange<?>> unanswered = new LinkedHashSet<>();
    private ApiHandlers handlers;
    private boolean closed;
    private boolean silent;

    VirtualListener(VirtualProcess process, String name) {
        this.process = process;
        this.loop = process.newLoop();
        this.peer = new ApiRequest.Peer(
                "simulated",
                InetAddress.getLoopbackAddress(),
                1,
                KafkaPrincipal.ANONYMOUS,
                name,
                SecurityProtocol.PLAINTEXT,
                ApiRequest.Software.UNKNOWN);
    }

    public void serve(ApiHandlers table) {
        handlers = table;
        unanswered.forEach(exchange -> loop.execute(() -> dispatch(exchange)));
    }

    /** Resets the open connections, and refuses new ones. */
    public void close() {
        closed = true;
        unanswered.forEach(exchange -> exchange.reject(new NetworkException("The connection is closed.")));
        unanswered.clear();
    }

    /** Lets all requests time out, like a machine without power. */
    void silence() {
        silent = true;
        unanswered.clear();
    }

    boolean isClosed() {
        return closed;
    }

    /** @param connected whether the port was open when the request left */
    void accept(Exchange<?> exchange, boolean connected) {
        if (silent) {
            return;
        }
        if (closed) {
            exchange.reject(
                    connected
                            ? new NetworkException("The connection is reset.")
                            : new ConnectionRefusedException(Route.hostName(process.host())));
            return;
        }
        unanswered.add(exchange);
        if (handlers != null) {
            loop.execute(() -> dispatch(exchange));
        }
    }

    private void dispatch(Exchange<?> exchange) {
        if (closed) {
            return;
        }
        RequestCodec.Decoded request = new RequestCodec(handlers.versions()).decode(exchange.request());
        Consumer<ApiMessage> respond = response -> {
            if (unanswered.remove(exchange)) {
                exchange.respond(encode(request.header(), response));
            } else {
                ResponseCodec.release(response);
            }
        };
        handlers.dispatch(
                new ApiRequest<>(request.header(), request.body(), peer),
                ResponseCallback.on(
                        loop,
                        respond,
                        error -> respond.accept(
                                request.body().getErrorResponse(0, error).data())));
    }

    /** Returns the frame without its size; null if its records can't be read. */
    private static ByteBuffer encode(RequestHeader header, ApiMessage response) {
        ResponseFrame frame = ResponseCodec.encode(header, header.apiVersion(), response, HEAP, 0);
        ByteBuffer bytes = ByteBuffer.allocate(frame.sizeInBytes());
        try {
            for (ResponseFrame.Piece piece : frame.pieces()) {
                if (piece instanceof ResponseFrame.Slice records) {
                    int read = records.slice()
                            .read(bytes.slice(bytes.position(), records.slice().sizeInBytes()));
                    bytes.position(bytes.position() + read);
                } else {
                    bytes.put(((ResponseFrame.Bytes) piece).buffer().nioBuffer());
                }
            }
            return bytes.hasRemaining() ? null : bytes.position(Integer.BYTES);
        } catch (IOException e) {
            return null;
        } finally {
            frame.release();
        }
    }
}
