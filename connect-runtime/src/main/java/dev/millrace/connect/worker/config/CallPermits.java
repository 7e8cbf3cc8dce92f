package dev.millrace.connect.worker.config;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Limits concurrent calls. A caller waits for a permit as long as others get theirs, and is refused at once when the holders
 * have stalled. So a burst is served, and hanging calls build no queue. Thread-safe.
 */
final class CallPermits {

    private final Semaphore free;
    private final long stallNs;
    private volatile long lastGrantNs = System.nanoTime();

    CallPermits(int count, Duration stall) {
        this.free = new Semaphore(count);
        this.stallNs = stall.toNanos();
    }

    /** Returns whether the caller has got a permit. */
    boolean acquire() throws InterruptedException {
        while (!free.tryAcquire(untilStallNs(), TimeUnit.NANOSECONDS)) {
            if (untilStallNs() <= 0) {
                return false;
            }
        }
        lastGrantNs = System.nanoTime();
        return true;
    }

    private long untilStallNs() {
        return lastGrantNs + stallNs - System.nanoTime();
    }

    void release() {
        free.release();
    }
}
