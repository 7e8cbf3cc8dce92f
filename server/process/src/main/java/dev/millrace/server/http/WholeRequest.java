package dev.millrace.server.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.undertow.conduits.BytesReceivedStreamSourceConduit;
import io.undertow.io.DefaultIoCallback;
import io.undertow.io.IoCallback;
import io.undertow.io.Sender;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.handlers.HttpContinueAcceptingHandler;
import io.undertow.server.handlers.RequestBufferingHandler;
import io.undertow.util.AttachmentKey;
import io.undertow.util.Headers;
import io.undertow.util.StatusCodes;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Passes on a request when all of it has arrived, so that no thread waits for a slow client. Refuses bodies that are too
 * large, and bounds the memory of all bodies: those that arrive, those that wait, and those that are parsed.
 */
final class WholeRequest implements HttpHandler {

    private static final AttachmentKey<AtomicLong> RECEIVED = AttachmentKey.create(AtomicLong.class);

    private static final AttachmentKey<Integer> SIZE = AttachmentKey.create(Integer.class);

    /** Bodies up to this size are limited by the threads of their routes alone. */
    private static final int SMALL_BYTES_MAX = 32 << 10;

    /** The memory for arriving bodies, and again for waiting ones, in bodies of the largest size. */
    private static final int BODIES_MAX = 8;

    private final int bytesMax;
    private final ArrivingBodies arriving;
    private final HttpHandler large;

    /** Separate, because other routes call the registry while they hold their place. */
    private final HttpHandler largeForRegistry;

    private final HttpHandler next;
    private final HttpHandler receive;

    /**
     * Creates the handler.
     *
     * @param bufferBytes the size of the server's buffers
     */
    WholeRequest(int bytesMax, int bufferBytes, HttpHandler next) {
        this.bytesMax = bytesMax;
        this.next = next;
        this.arriving = new ArrivingBodies((long) BODIES_MAX * bytesMax);
        this.large = inTurns(bytesMax, next);
        this.largeForRegistry = inTurns(bytesMax, next);
        // The buffers hold a little more than the largest body, so full buffers mean a larger one.
        HttpHandler buffering = new RequestBufferingHandler(this::pass, bytesMax / bufferBytes + 1);
        this.receive = new HttpContinueAcceptingHandler(exchange -> {
            exchange.getRequestHeaders()
                    .remove(Headers.EXPECT); // Already answered. The buffering would leave out such a body.
            buffering.handleRequest(exchange);
        });
    }

    /** Parsed JSON takes up to thirty times its size, so the running bodies together are no larger than one may be. */
    private static HttpHandler inTurns(int bytesMax, HttpHandler next) {
        return new RequestQueue(
                bytesMax,
                BODIES_MAX * bytesMax,
                exchange -> exchange.getAttachment(SIZE),
                "Too many large bodies wait",
                next);
    }

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        if (exchange.getRequestContentLength() > bytesMax) {
            refuse(exchange);
        } else if (exchange.isRequestComplete()) {
            next.handleRequest(exchange);
        } else {
            var received = new AtomicLong();
            exchange.putAttachment(RECEIVED, received);
            arriving.onBegin(exchange);
            exchange.addExchangeCompleteListener((same, listeners) -> {
                arriving.onEnd(exchange);
                listeners.proceed();
            });
            exchange.addRequestWrapper((body, same) -> new BytesReceivedStreamSourceConduit(body.create(), count -> {
                received.addAndGet(count);
                arriving.onReceived(exchange, count);
            }));
            receive.handleRequest(exchange);
        }
    }

    private void pass(HttpServerExchange exchange) throws Exception {
        arriving.onEnd(exchange);
        long size = exchange.getAttachment(RECEIVED).get();
        if (size > bytesMax) {
            refuse(exchange);
        } else if (size <= SMALL_BYTES_MAX) {
            next.handleRequest(exchange);
        } else {
            exchange.putAttachment(SIZE, (int) size);
            (RegistryRoutes.includes(exchange.getRequestPath()) ? largeForRegistry : large).handleRequest(exchange);
        }
    }

    /** Answers at once, and then discards the body. Many clients read only when they have sent all, and would see a broken pipe. */
    private void refuse(HttpServerExchange exchange) throws JsonProcessingException {
        exchange.setPersistent(false); // The client may send the rest of the body or not.
        Refusal.send(
                exchange,
                StatusCodes.REQUEST_ENTITY_TOO_LARGE,
                "The body has more than " + bytesMax + " bytes: send a smaller one",
                after(sender -> sender.close(after(closed -> discardBody(exchange)))));
    }

    private static void discardBody(HttpServerExchange exchange) {
        exchange.getRequestReceiver()
                .receivePartialBytes(
                        (same, bytes, isLast) -> {
                            if (isLast) {
                                exchange.endExchange();
                            }
                        },
                        (same, hungUp) -> exchange.endExchange());
    }

    private static IoCallback after(Consumer<Sender> next) {
        return new DefaultIoCallback() {
            @Override
            public void onComplete(HttpServerExchange exchange, Sender sender) {
                next.accept(sender);
            }
        };
    }
}
