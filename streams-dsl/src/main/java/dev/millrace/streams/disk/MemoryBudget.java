package dev.millrace.streams.disk;

import static java.util.Objects.requireNonNull;

import java.util.IdentityHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Divides the memory for the stores of one or several instances: half for changed and cached rows, an eighth for small tables and filters of keys, and the rest for RocksDB. The
 * first two are on the heap, and shrink with a small one. Any thread.
 */
public final class MemoryBudget {

    /** The least memory that a cached row takes. */
    private static final int CACHED_ROW_BYTES = 128;

    /** Kafka's default for the fetch of one partition. */
    public static final int FETCH_BYTES_MAX = 1 << 20;

    private static final int FETCH_BYTES_MIN = 64 << 10;

    private final long rowBytesMax;
    private final long totalBytes;
    private final IdentityHashMap<Object, Long> rowBytesByThread = new IdentityHashMap<>();
    private final AtomicLong snapshotBytes = new AtomicLong();
    private @Nullable RocksOptions rocks;
    private @Nullable RecentKeys recentKeys;
    private int databases;
    private int inputs;
    private long filterBytes;

    public MemoryBudget(long totalBytes, long heapBytesMax) {
        this.totalBytes = totalBytes;
        this.rowBytesMax = Math.min(totalBytes / 2, heapBytesMax / 4);
    }

    /**
     * Notes the memory that a thread's rows take, and returns how much they may take. The largest users get equal shares of what the smaller ones
     * leave. With 100 MB and two other threads that use 10 and 80, that is 45, and the second thread will learn that it has to shrink.
     *
     * @param thread any object that stands for the thread. It must report 0 at its end
     */
    public synchronized long allowance(Object thread, long usedBytes) {
        rowBytesByThread.remove(thread);
        long[] others = rowBytesByThread.values().stream()
                .mapToLong(Long::longValue)
                .sorted()
                .toArray();
        if (usedBytes > 0) {
            rowBytesByThread.put(thread, usedBytes);
        }
        long left = rowBytesMax;
        int sharing = others.length + 1;
        for (long other : others) {
            if (other < left / sharing) {
                left -= other;
                sharing--;
            }
        }
        return left / sharing;
    }

    /** Returns the least {@link #allowance} of a thread that uses any memory. */
    public synchronized long rowBytesPerThread() {
        return rowBytesMax / Math.max(1, rowBytesByThread.size());
    }

    /**
     * Counts the input topics of a new consumer, and returns how many bytes it should fetch of each partition. A consumer keeps a fetch for each
     * partition, and its settings can't change later. So each gets less than the one before, once all inputs take an eighth of the rows' memory.
     */
    public synchronized int addInputs(int topics) {
        inputs += topics;
        return (int) Math.max(FETCH_BYTES_MIN, Math.min(FETCH_BYTES_MAX, rowBytesMax / 8 / Math.max(1, inputs)));
    }

    public synchronized void removeInputs(int topics) {
        inputs -= topics;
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
