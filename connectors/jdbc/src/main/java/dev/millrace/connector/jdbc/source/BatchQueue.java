package dev.millrace.connector.jdbc.source;

import dev.millrace.rows.contract.SourceEvent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/** Passes batches and the reader's state to the task. Closing it ends the waits of both sides without an interrupt. Any thread. */
final class BatchQueue {

    private static final int BATCHES_MAX = 2;

    private final Deque<List<SourceEvent>> batches = new ArrayDeque<>();
    private boolean workerHasBatch;
    private boolean caughtUp;
    private boolean closed;
    private @Nullable Throwable failure;

    /**
     * Adds a batch when there is room.
     *
     * @throws CancellationException when the queue is closed
     */
    synchronized void put(List<SourceEvent> batch) {
        waitAsReader(() -> batches.size() < BATCHES_MAX, Long.MAX_VALUE);
        caughtUp = false;
        batches.add(batch);
        notifyAll();
    }

    /** Like {@link #put}, but returns false if no room has come within the time. */
    synchronized boolean offer(List<SourceEvent> batch, long waitMs) {
        waitAsReader(() -> batches.size() < BATCHES_MAX, waitMs);
        if (batches.size() >= BATCHES_MAX) {
            return false;
        }
        put(batch);
        return true;
    }

    synchronized boolean isEmpty() {
        return batches.isEmpty();
    }

    /**
     * Waits until the worker has taken all batches and has polled again.
     *
     * @throws CancellationException when the queue is closed
     */
    synchronized void awaitWorker() {
        waitAsReader(() -> batches.isEmpty() && !workerHasBatch, Long.MAX_VALUE);
    }

    private void waitAsReader(BooleanSupplier condition, long waitMs) {
        try {
            waitUntil(condition, waitMs);
        } catch (InterruptedException e) {
            close(); // Only a stop interrupts the reader.
        }
        if (closed) {
            throw new CancellationException();
        }
    }

    /** Returns the next batch, or null after the wait. Throws the reader's failure after the batches before it. */
    synchronized @Nullable List<SourceEvent> poll(long waitMs) throws InterruptedException {
        workerHasBatch = false;
        notifyAll();
        waitUntil(() -> !batches.isEmpty() || failure != null, waitMs);
        if (closed) {
            return null;
        }
        if (batches.isEmpty() && failure != null) {
            throw new ConnectException(
                    failure instanceof KafkaException ? failure.getMessage() : failure.toString(), failure);
        }
        workerHasBatch = !batches.isEmpty();
        notifyAll();
        return batches.poll();
    }

    synchronized void caughtUp(boolean readerIsCaughtUp) {
        caughtUp = readerIsCaughtUp;
    }

    synchronized boolean isCaughtUp() {
        return caughtUp && batches.isEmpty() && failure == null;
    }

    synchronized void fail(Throwable cause) {
        failure = cause;
        notifyAll();
    }

    /** Returns whether the queue is closed within the time. */
    synchronized boolean awaitClose(long waitMs) throws InterruptedException {
        waitUntil(() -> false, waitMs);
        return closed;
    }

    synchronized boolean isClosed() {
        return closed;
    }

    synchronized void close() {
        closed = true;
        notifyAll();
    }

    private void waitUntil(BooleanSupplier condition, long waitMs) throws InterruptedException {
        long startNs = System.nanoTime();
        long leftMs = waitMs;
        while (!closed && !condition.getAsBoolean() && leftMs > 0) {
            wait(leftMs);
            leftMs = waitMs - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        }
    }
}
