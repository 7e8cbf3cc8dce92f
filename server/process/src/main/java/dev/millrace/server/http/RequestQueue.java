package dev.millrace.server.http;

import io.undertow.server.Connectors;
import io.undertow.server.ExchangeCompletionListener;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.SameThreadExecutor;
import io.undertow.util.StatusCodes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.ToIntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes on a limited number of requests at a time, lets further ones wait, and refuses the rest. Requests may have
 * weights, such as the sizes of their bodies; the limits then apply to their sum. Thread-safe.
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
    private final ToIntFunction<HttpServerExchange> weight;
    private final String refusal;
    private int running;
    private int waitingWeight;

    RequestQueue(int runningMax, int waitingMax, HttpHandler next) {
        this(
                runningMax,
                waitingMax,
                exchange -> 1,
                runningMax + " requests are being processed and " + waitingMax + " more wait",
                next);
    }

    /**
     * @param weight the same for each call with an exchange, and at most {@code runningMax}
     * @param refusal the cause, for a request that finds the queue full
     */
    RequestQueue(
            int runningMax,
            int waitingMax,
            ToIntFunction<HttpServerExchange> weight,
            String refusal,
            HttpHandler next) {
        this.weight = weight;
        this.refusal = refusal;
        this.runningMax = runningMax;
        this.waitingMax = waitingMax;
        this.next = next;
    }

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        if (takePlace(exchange)) {
            exchange.addExchangeCompleteListener(this::onComplete);
            next.handleRequest(exchange);
        } else {
            // Another thread may continue the exchange only after this call has returned.
            exchange.dispatch(SameThreadExecutor.INSTANCE, () -> enqueue(exchange));
        }
    }

    private void enqueue(HttpServerExchange exchange) {
        switch (admit(exchange)) {
            case RUNS -> resume(List.of(exchange));
            case WAITS -> {}
            case REFUSED ->
                Connectors.executeRootHandler(
                        Refusal.always(StatusCodes.SERVICE_UNAVAILABLE, refusal + ": try again later"), exchange);
        }
    }

    private void onComplete(HttpServerExchange exchange, ExchangeCompletionListener.NextListener listeners) {
        resume(passPlaceOn(exchange));
        listeners.proceed();
    }

    /** Continues requests that have got a place. If one has ended meanwhile, the next ones get its place. */
    private void resume(List<HttpServerExchange> admitted) {
        Queue<HttpServerExchange> rest = new ArrayDeque<>(admitted);
        for (HttpServerExchange exchange = rest.poll(); exchange != null; exchange = rest.poll()) {
            try {
                exchange.addExchangeCompleteListener(this::onComplete).dispatch(next);
            } catch (IllegalStateException | RejectedExecutionException e) {
                LOG.debug("A waiting request is dropped: path={} error={}", exchange.getRequestPath(), e.toString());
                rest.addAll(passPlaceOn(exchange));
            }
        }
    }

    private synchronized boolean takePlace(HttpServerExchange exchange) {
        return waiting.isEmpty() && fits(exchange);
    }

    /** Counts the request as running if there is room. */
    private boolean fits(HttpServerExchange exchange) {
        if (running + weight.applyAsInt(exchange) > runningMax) {
            return false;
        }
        running += weight.applyAsInt(exchange);
        return true;
    }

    private synchronized Admission admit(HttpServerExchange exchange) {
        if (takePlace(exchange)) {
            return Admission.RUNS;
        }
        if (waitingWeight + weight.applyAsInt(exchange) > waitingMax) {
            return Admission.REFUSED;
        }
        waitingWeight += weight.applyAsInt(exchange);
        waiting.add(exchange);
        return Admission.WAITS;
    }

    /** Returns the requests that get the place of an ended request. */
    private synchronized List<HttpServerExchange> passPlaceOn(HttpServerExchange ended) {
        running -= weight.applyAsInt(ended);
        List<HttpServerExchange> admitted = new ArrayList<>();
        while (!waiting.isEmpty() && fits(waiting.element())) {
            waitingWeight -= weight.applyAsInt(waiting.element());
            admitted.add(waiting.remove());
        }
        return admitted;
    }
}
