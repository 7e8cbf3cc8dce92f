package dev.millrace.connect.whole;

import java.util.Collection;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** The memory for the unfinished transactions of all sinks of a worker. Thread-safe. */
public final class HeldMemory {

    public static final HeldMemory HEAP = new HeldMemory(Runtime.getRuntime().maxMemory() / 3);

    /** The least read-ahead of a sink. With less than a few batches, it could not begin to write a large load before the load's end is known. */
    private static final long AHEAD_BYTES_MIN = 4 * WholeTransactions.BATCH_BYTES;

    private final long bytesMax;
    private final AtomicLong used = new AtomicLong();
    private final AtomicInteger sinks = new AtomicInteger();

    HeldMemory(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    void add(long bytes) {
        used.addAndGet(bytes);
    }

    /** Counts a sink that has got its first partition, or with -1 a sink that has lost its last. */
    void addSinks(int difference) {
        sinks.addAndGet(difference);
    }

    /** Returns whether a source batch must be split for lack of memory. A small one stays whole, even while other sinks fill the memory. */
    boolean refuses(long sourceBatchBytes) {
        return used.get() > bytesMax && sourceBatchBytes > bytesMax / 16;
    }

    /** Returns the most bytes that one sink reads ahead. Those records are not converted yet, so they really take a quarter of their estimated size. */
    long aheadBytesMax() {
        return Math.min(bytesMax / 4, Math.max(AHEAD_BYTES_MIN, bytesMax / Math.max(1, sinks.get())));
    }

    /** Returns how many bytes each of these buffers may read ahead. */
    long shareOf(Collection<PartitionBuffer> all) {
        long busy = all.stream().filter(buffer -> !buffer.runs.isEmpty()).count();
        return aheadBytesMax() / Math.max(1, busy);
    }
}
