package dev.millrace.connector.social.source.http;

import dev.millrace.connector.social.source.feed.DisconnectException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Hands the input of a connection from the HTTP client's threads to the reader, and detects stalls. The reader requests
 * items as it takes them, which bounds the queue.
 */
final class Inbox<T> {

    /** Without item and error, the end of the input. */
    private record Signal<T>(@Nullable T item, @Nullable Throwable error) {}

    private final BlockingQueue<Signal<T>> signals = new LinkedBlockingQueue<>();
    private final long timeoutMs;
    private final HttpErrors errors;

    Inbox(long timeoutMs, HttpErrors errors) {
        this.timeoutMs = timeoutMs;
        this.errors = errors;
    }

    void add(T item) {
        signals.add(new Signal<>(item, null));
    }

    void end(@Nullable Throwable error) {
        signals.add(new Signal<>(null, error));
    }

    /**
     * Returns the next item, or null at the end.
     *
     * @param probe runs after half the timeout without input
     */
    @Nullable
    T take(Runnable probe) throws DisconnectException, InterruptedException {
        Signal<T> signal = signals.poll(timeoutMs / 2, TimeUnit.MILLISECONDS);
        if (signal == null) {
            probe.run();
            signal = signals.poll(timeoutMs / 2, TimeUnit.MILLISECONDS);
        }
        if (signal == null) {
            throw DisconnectException.network("no data for " + timeoutMs + " ms");
        }
        if (signal.error() != null) {
            throw errors.ofError(signal.error());
        }
        return signal.item();
    }
}
