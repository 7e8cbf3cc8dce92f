package dev.millrace.server.http;

import io.undertow.server.Connectors;
import io.undertow.server.ExchangeCompletionListener;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.SameThreadExecutor;
import io.undertow.util.StatusCodes;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes on a limited number of requests at a time, lets further ones wait, and refuses the rest. Thread-safe.
 *
 * <p>Undertow's {@code RequestLimit} ends a request without its lock. A request that joins its queue just then waits for the
 * next one, and a page that needs it never loads.
 */
final class RequestQueue implements HttpHandler {

    private static final Logger LOG = LoggerFactory.getLogger(RequestQueue.class);

    private enum Admission {
        RUNS,
        WAITS,
        REFUSED
    }

    private final int runningMax;
    private final int waitingMax;
    private final HttpHandler next;
    private final Queue<HttpServerExchange> waiting = new ArrayDeque<>();
    private int running;

    RequestQueue(int runningMax, int waitingMax, HttpHandler next) {
        this.runningMax = runningMax;
        this.waitingMax = waitingMax;
        this.next = next;
    }

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        if (takePlace()) {
            exchange.addExchangeCompleteListener(this::onComplete);
            next.handleRequest(exchange);
        } else {
            // Another thread may continue the exchange only after this call has returned.
            exchange.dispatch(SameThreadExecutor.INSTANCE, () -> enqueue(exchange));
        }
    }

    private void enqueue(HttpServerExchange exchange) {
        switch (admit(exchange)) {
            case RUNS -> resume(exchange);
            case WAITS -> {}
            case REFUSED ->
                Connectors.executeRootHandler(
                        Refusal.always(
                                StatusCodes.SERVICE_UNAVAILABLE,
                                runningMax + " requests are being processed and " + waitingMax
                                        + " more wait: try again later"),
                        exchange);
        }
    }

    private void onComplete(HttpServerExchange exchange, ExchangeCompletionListener.NextListener listeners) {
        resume(passPlaceOn());
        listeners.proceed();
    }

    /** Continues a request that has got a place. If it has ended meanwhile, the next one gets the place. */
    private void resume(@Nullable HttpServerExchange first) {
        for (HttpServerExchange exchange = first; exchange != null; exchange = passPlaceOn()) {
            try {
                exchange.addExchangeCompleteListener(this::onComplete).dispatch(next);
                return;
            } catch (IllegalStateException | RejectedExecutionException e) {
                LOG.debug("A waiting request is dropped: path={} error={}", exchange.getRequestPath(), e.toString());
            }
        }
    }

    private synchronized boolean takePlace() {
        if (running >= runningMax) {
            return false;
        }
        running++;
        return true;
    }

    private synchronized Admission admit(HttpServerExchange exchange) {
        if (takePlace()) {
            return Admission.RUNS;
        }
        if (waiting.size() >= waitingMax) {
            return Admission.REFUSED;
        }
        waiting.add(exchange);
        return Admission.WAITS;
    }

    /** Returns the request that gets a free place; null if none waits. */
    private synchronized @Nullable HttpServerExchange passPlaceOn() {
        HttpServerExchange exchange = waiting.poll();
        if (exchange == null) {
            running--;
        }
        return exchange;
    }
}
