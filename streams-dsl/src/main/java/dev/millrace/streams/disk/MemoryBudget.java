package dev.millrace.streams.disk;

import static java.util.Objects.requireNonNull;

import dev.millrace.rows.SharedMemory;
import java.util.ArrayList;
import java.util.List;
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

    /** Kafka's default for the size of a request. */
    private static final int UNSENT_BYTES_MIN = 1 << 20;

    private final long rowBytesMax;
    private final long totalBytes;
    private final SharedMemory rows;
    private final List<Share> shares = new ArrayList<>();
    private final AtomicLong snapshotBytes = new AtomicLong();
    private @Nullable RocksOptions rocks;
    private @Nullable RecentKeys recentKeys;
    private int databases;
    private volatile long unsentBytesMax;
    private long filterBytes;

    public MemoryBudget(long totalBytes, long heapBytesMax) {
        this.totalBytes = totalBytes;
        this.rowBytesMax = Math.min(totalBytes / 2, heapBytesMax / 4);
        this.rows = new SharedMemory(rowBytesMax);
    }

    /** Gives a thread its share, which it must close at its end. */
    public synchronized Share open(int inputTopics) {
        var share = new Share(inputTopics);
        shares.add(share);
        divideUnsent();
        return share;
    }

    private void divideUnsent() {
        unsentBytesMax = Math.max(UNSENT_BYTES_MIN, rowBytesMax / 4 / Math.max(1, shares.size()));
    }

    /** Returns the least {@linkplain Share#allowance allowance} of a thread that uses any memory. */
    public long rowBytesPerThread() {
        return rows.equalShare();
    }

    /** The part of the budget that one thread may use for its rows, its consumers and its producer. Any thread. */
    public final class Share implements AutoCloseable {
        private final int inputTopics;
        private final int fetchBytes;

        private Share(int inputTopics) {
            this.inputTopics = inputTopics;
            int allInputs = inputTopics
                    + shares.stream().mapToInt(other -> other.inputTopics).sum();
            this.fetchBytes = (int)
                    Math.max(FETCH_BYTES_MIN, Math.min(FETCH_BYTES_MAX, rowBytesMax / 8 / Math.max(1, allInputs)));
        }

        /** Notes the memory that the thread's rows take, and returns how much they may take. */
        public long allowance(long usedBytes) {
            return rows.allowance(this, usedBytes);
        }

        /**
         * Returns how many bytes a consumer should fetch of each partition. It keeps a fetch for each partition, and its settings can't change later.
         * So each share gets less than the one before, once all inputs take an eighth of the rows' memory.
         */
        public int fetchBytes() {
            return fetchBytes;
        }

        /** Returns how many bytes the thread may give to its producer before it waits for the brokers. A producer never frees a buffer that it has used. */
        public long unsentBytesMax() {
            return unsentBytesMax;
        }

        @Override
        public void close() {
            rows.release(this);
            synchronized (MemoryBudget.this) {
                shares.remove(this);
                divideUnsent();
            }
        }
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
