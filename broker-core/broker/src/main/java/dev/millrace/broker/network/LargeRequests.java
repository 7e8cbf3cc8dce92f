package dev.millrace.broker.network;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Owns the heap for requests with long lists, and the thread that decodes and handles the largest of them. A request
 * reserves its estimated cost before it is decoded, and keeps it until it is answered. It starts at once if it leaves as
 * much of the shared budget free as it takes. The others take turns outside that budget, one at a time. Any thread.
 */
final class LargeRequests {

    /** Requests up to this cost, some 600 entries, do not count. Nearly all requests are smaller. */
    static final long UNCOUNTED_BYTES_MAX = 256 << 10;

    /** A request above this cost, some 2,500 entries, would hold up the other connections of a loop. */
    static final long ON_LOOP_BYTES_MAX = 1 << 20;

    /** No client waits longer for a response by default. */
    static final int SHARED_WAIT_MS_MAX = 30_000;

    /** The default of fetch.max.wait.ms. */
    private static final int TURN_WAIT_MS_MAX = 500;

    /** The memory of one request. */
    final class Reservation {
        /** 0 for the request whose turn it is. */
        private final long sharedBytes;

        private final AtomicBoolean released = new AtomicBoolean();

        private Reservation(long sharedBytes) {
            this.sharedBytes = sharedBytes;
        }

        /** Returns how long the request may wait for records while it holds this memory. */
        int waitMsMax() {
            return sharedBytes == 0 ? TURN_WAIT_MS_MAX : SHARED_WAIT_MS_MAX;
        }

        /** Only the first call counts. */
        void release() {
            if (released.compareAndSet(false, true)) {
                onReleased(sharedBytes);
            }
        }
    }

    private record Waiting(long bytes, Consumer<Reservation> start) {}

    private final long requestBytesMax;
    private final Executor thread;
    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private long sharedBytesFree;
    private boolean turnTaken;

    /** @param requestBytesMax the highest cost of one request; the shared budget is half of it */
    LargeRequests(long requestBytesMax, Executor thread) {
        this.requestBytesMax = requestBytesMax;
        this.sharedBytesFree = requestBytesMax / 2;
        this.thread = thread;
    }

    long requestBytesMax() {
        return requestBytesMax;
    }

    Executor thread() {
        return thread;
    }

    /** Returns null if the request must wait for its turn. */
    synchronized @Nullable Reservation tryShare(long bytes) {
        if (bytes > sharedBytesFree / 2) {
            return null;
        }
        sharedBytesFree -= bytes;
        return new Reservation(bytes);
    }

    /** Calls {@code start} once the memory is reserved: at once, or on the thread that releases it. */
    void reserve(long bytes, Consumer<Reservation> start) {
        Reservation reservation;
        synchronized (this) {
            reservation = tryReserve(bytes);
            if (reservation == null) {
                waiting.add(new Waiting(bytes, start));
                return;
            }
        }
        start.accept(reservation);
    }

    private @Nullable Reservation tryReserve(long bytes) {
        Reservation shared = tryShare(bytes);
        if (shared != null || turnTaken) {
            return shared;
        }
        turnTaken = true;
        return new Reservation(0);
    }

    private void onReleased(long sharedBytes) {
        Queue<Runnable> starts = new ArrayDeque<>();
        synchronized (this) {
            sharedBytesFree += sharedBytes;
            turnTaken &= sharedBytes > 0;
            waiting.removeIf(next -> {
                Reservation reservation = tryReserve(next.bytes());
                return reservation != null && starts.add(() -> next.start().accept(reservation));
            });
        }
        starts.forEach(Runnable::run);
    }
}
