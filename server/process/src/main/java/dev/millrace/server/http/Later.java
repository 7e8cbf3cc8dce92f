package dev.millrace.server.http;

import io.undertow.server.Connectors;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.SameThreadExecutor;
import java.util.concurrent.CompletableFuture;

/** Lets a request wait without a thread. */
public final class Later {

    private Later() {}

    /** Calls the handler when the future is done: at once, or else on the request's I/O thread. */
    public static void when(CompletableFuture<?> future, HttpServerExchange exchange, HttpHandler next)
            throws Exception {
        if (future.isDone()) {
            next.handleRequest(exchange);
            return;
        }
        // Another thread may continue the exchange only after this call has returned.
        exchange.dispatch(SameThreadExecutor.INSTANCE, () -> {
            var unused = future.whenCompleteAsync(
                    (result, failure) -> Connectors.executeRootHandler(next, exchange), exchange.getIoThread());
        });
    }
}
