package dev.millrace.connector.support;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/**
 * Reads a source on a thread of its own, so that its task can answer the worker whatever the source does. A bounded queue passes the batches,
 * and then the reader's failure. Any thread.
 */
public final class ReadAhead<T> {

    private static final long STOP_MS = 2_000;

    /** The work of the reading thread. */
    public interface Reader {
        void run() throws InterruptedException;
    }

    private record Entry<T>(T batch, long size) {}

    private final Deque<Entry<T>> batches = new ArrayDeque<>();
    private final long capacity;
    private volatile @Nullable Thread thread;
    private long used;
    private boolean workerHasBatch;
    private boolean caughtUp;
    private boolean closed;
    private @Nullable Throwable failure;

    /** @param capacity the sum of the waiting batches' sizes; an empty queue takes a batch of any size */
    public ReadAhead(long capacity) {
        this.capacity = capacity;
    }

    public void start(String name, Reader reader) {
        var started = new Thread(
                () -> {
                    try {
                        reader.run();
                    } catch (InterruptedException | RuntimeException | Error e) {
                        fail(e);
                    }
                },
                name);
        started.setDaemon(true);
        thread = started;
        started.start();
    }

    /** Adds a batch of size 1. */
    public void put(T batch) {
        put(batch, 1);
    }

    /**
     * Adds a batch when there is room.
     *
     * @throws CancellationException when the queue is closed
     */
    public synchronized void put(T batch, long size) {
        waitAsReader(() -> hasRoom(size), Long.MAX_VALUE);
        caughtUp = false;
        batches.add(new Entry<>(batch, size));
        used += size;
        notifyAll();
    }

    private boolean hasRoom(long size) {
        return batches.isEmpty() || used + size <= capacity;
    }

    /** Like {@link #put}, but returns false if no room has come within the time. */
    public synchronized boolean offer(T batch, long waitMs) {
        waitAsReader(() -> hasRoom(1), waitMs);
        if (!hasRoom(1)) {
            return false;
        }
        put(batch);
        return true;
    }

    public synchronized boolean isEmpty() {
        return batches.isEmpty();
    }

    /**
     * Waits until the worker has taken all batches and has polled again.
     *
     * @throws CancellationException when the queue is closed
     */
    public synchronized void awaitWorker() {
        awaitWorker(Long.MAX_VALUE);
    }

    /** Like {@link #awaitWorker()}, but returns false if the worker is still busy after the time. */
    public synchronized boolean awaitWorker(long waitMs) {
        waitAsReader(this::isWorkerFree, waitMs);
        return isWorkerFree();
    }

    private boolean isWorkerFree() {
        return batches.isEmpty() && !workerHasBatch;
    }

    private void waitAsReader(BooleanSupplier condition, long waitMs) {
        try {
            waitUntil(condition, waitMs);
        } catch (InterruptedException e) {
            closed = true; // Only a stop interrupts the reader.
        }
        if (closed) {
            throw new CancellationException();
        }
    }

    /** Returns the next batch, or null after the wait. Throws the reader's failure after the batches before it. */
    public synchronized @Nullable T poll(long waitMs) throws InterruptedException {
        workerHasBatch = false;
        notifyAll();
        waitUntil(() -> !batches.isEmpty() || failure != null, waitMs);
        if (closed) {
            return null;
        }
        if (batches.isEmpty() && failure != null) {
            // The reader has ended, so the worker must not poll again after a retriable failure.
            throw failure instanceof ConnectException known && !(known instanceof RetriableException)
                    ? known
                    : new ConnectException(
                            failure instanceof KafkaException ? failure.getMessage() : failure.toString(), failure);
        }
        workerHasBatch = !batches.isEmpty();
        notifyAll();
        if (!workerHasBatch) {
            return null;
        }
        used -= batches.element().size();
        return batches.remove().batch();
    }

    public synchronized void caughtUp(boolean readerIsCaughtUp) {
        caughtUp = readerIsCaughtUp;
    }

    public synchronized boolean isCaughtUp() {
        return caughtUp && batches.isEmpty() && failure == null;
    }

    private synchronized void fail(Throwable cause) {
        failure = cause;
        notifyAll();
    }

    /** Returns whether the queue is closed within the time. */
    public synchronized boolean awaitClose(long waitMs) throws InterruptedException {
        waitUntil(() -> false, waitMs);
        return closed;
    }

    public synchronized boolean isClosed() {
        return closed;
    }

    /** Ends the waits of both sides, and interrupts the reader. Its failures count no more. */
    public synchronized void close() {
        closed = true;
        notifyAll();
        if (thread != null) {
            thread.interrupt();
        }
    }

    /** Waits a short time for the reader's end after {@link #close}. Returns false if it still runs. */
    public boolean awaitEnd() {
        Thread reader = thread;
        if (reader == null) {
            return true;
        }
        try {
            reader.join(STOP_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return !reader.isAlive();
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
