package dev.millrace.connect.worker;

import java.util.concurrent.atomic.AtomicInteger;

/** Divides the heap for large puts among the sink tasks of a worker. Thread-safe. */
final class PutMemory {

    /** Records take several times their bytes after conversion, and again in the connector. */
    private static final int HEAP_SHARE = 64;

    private final long bytes;
    private final AtomicInteger tasks = new AtomicInteger();

    PutMemory(long heapBytes) {
        this.bytes = heapBytes / HEAP_SHARE;
    }

    /** Counts a task until the result is closed. */
    AutoCloseable addTask() {
        tasks.incrementAndGet();
        return tasks::decrementAndGet;
    }

    long bytesPerTask() {
        return bytes / Math.max(1, tasks.get());
    }
}
