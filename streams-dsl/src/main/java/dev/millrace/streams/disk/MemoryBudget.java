package dev.millrace.streams.disk;

import static java.util.Objects.requireNonNull;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Divides the memory for the stores of one or several instances: half for changed and cached rows, an eighth for small tables and filters of keys, and the rest for RocksDB. The
 * first two are on the heap, and shrink with a small one. Any thread.
 */
public final class MemoryBudget {

    /** The least memory that a cached row takes. */
    private static final int CACHED_ROW_BYTES = 128;

    private final long rowBytesMax;
    private final long totalBytes;
    private final AtomicInteger threads = new AtomicInteger();
    private final AtomicLong snapshotBytes = new AtomicLong();
    private @Nullable RocksOptions rocks;
    private @Nullable RecentKeys recentKeys;
    private int databases;
    private long filterBytes;

    public MemoryBudget(long totalBytes, long heapBytesMax) {
        this.totalBytes = totalBytes;
        this.rowBytesMax = Math.min(totalBytes / 2, heapBytesMax / 4);
    }

    /** Counts a thread that has got its first table, or with -1 one that has closed its last. */
    public void addThreads(int difference) {
        threads.addAndGet(difference);
    }

    public long rowBytesPerThread() {
        return rowBytesMax / Math.max(1, threads.get());
    }

    void addSnapshotBytes(long difference) {
        snapshotBytes.addAndGet(difference);
    }

    synchronized boolean snapshotsFit() {
        return snapshotBytes.get() + filterBytes <= rowBytesMax / 4;
    }

    /** Reserves memory for {@link WrittenKeys}, out of the share of small tables. Returns false if that has no room. */
    synchronized boolean acquireFilter(long bytes) {
        boolean fits = snapshotBytes.get() + filterBytes + bytes <= rowBytesMax / 4;
        filterBytes += fits ? bytes : 0;
        return fits;
    }

    synchronized void releaseFilter(long bytes) {
        filterBytes -= bytes;
    }

    synchronized RocksOptions acquireRocks() {
        if (rocks == null) {
            rocks = new RocksOptions(totalBytes - rowBytesMax - rowBytesMax / 4);
        }
        databases++;
        return rocks;
    }

    /** Returns the recent keys of all tables: about as many as the caches can hold. */
    synchronized RecentKeys recentKeys() {
        if (recentKeys == null) {
            recentKeys = new RecentKeys(rowBytesMax / CACHED_ROW_BYTES);
        }
        return recentKeys;
    }

    synchronized void releaseRocks() {
        if (--databases == 0) {
            requireNonNull(rocks).close();
            rocks = null;
        }
    }
}
