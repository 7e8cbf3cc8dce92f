package dev.millrace.server.http;

import io.undertow.server.HttpServerExchange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.xnio.IoUtils;

/**
 * Owns the memory of the bodies that have arrived in part. Beyond its limit, it closes the connections whose bodies
 * began first. Only received bytes count, so a client can't block others by announcing a size. Thread-safe.
 */
final class ArrivingBodies {

    private final long bytesMax;
    private final Map<HttpServerExchange, Long> arriving = new LinkedHashMap<>();
    private long bytes;

    ArrivingBodies(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    synchronized void onBegin(HttpServerExchange exchange) {
        arriving.put(exchange, 0L);
    }

    void onReceived(HttpServerExchange exchange, long count) {
        List<HttpServerExchange> evicted = new ArrayList<>();
        synchronized (this) {
            if (arriving.computeIfPresent(exchange, (same, before) -> before + count) != null) {
                bytes += count;
            }
            while (bytes > bytesMax) {
                HttpServerExchange oldest = arriving.keySet().iterator().next();
                onEnd(oldest);
                evicted.add(oldest);
            }
        }
        // Later, because the exchange may be in the middle of this read.
        evicted.forEach(oldest -> oldest.getIoThread().execute(() -> IoUtils.safeClose(oldest.getConnection())));
    }

    /** The body is complete, or its exchange has ended. */
    synchronized void onEnd(HttpServerExchange exchange) {
        Long held = arriving.remove(exchange);
        bytes -= held == null ? 0 : held;
    }
}
