package dev.millrace.broker.log.segment;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/**
 * Caches the file positions of some offsets: the latest appends and the ends of the latest reads. A consumer continues
 * where its last read ended, and reads up to an offset that was just appended. So both ends of nearly every read are in
 * the cache. Entries are independent of each other, so threads may overwrite them. A truncation creates a new segment
 * object with a new cache.
 */
final class BatchBoundaryCache {
    private static final int SLOTS = 64;

    /** Most segments of a node with many partitions are small, and a full cache would be their largest part. */
    private static final int SLOTS_WHILE_SMALL = 8;

    private static final int SMALL_BYTES_MAX = 1 << 20;

    static final long NONE = -1;

    /** Null until the first entry. */
    private volatile @Nullable AtomicLongArray slots;

    void put(long boundary) {
        AtomicLongArray now = slots;
        int wanted = BatchBoundary.position(boundary) > SMALL_BYTES_MAX ? SLOTS : SLOTS_WHILE_SMALL;
        if (now == null || now.length() < wanted) {
            long[] empty = new long[wanted];
            Arrays.fill(empty, NONE);
            now = new AtomicLongArray(empty);
            slots = now;
        }
        now.setRelease(slot(BatchBoundary.relativeOffset(boundary), now), boundary);
    }

    /** Returns a {@link BatchBoundary}, or {@link #NONE}. */
    long get(long relativeOffset) {
        AtomicLongArray now = slots;
        long boundary = now == null ? NONE : now.getAcquire(slot(relativeOffset, now));
        return boundary != NONE && BatchBoundary.relativeOffset(boundary) == relativeOffset ? boundary : NONE;
    }

    private static int slot(long relativeOffset, AtomicLongArray slots) {
        return (int) ((relativeOffset * 0x9E37_79B9_7F4A_7C15L) >>> 58) & (slots.length() - 1);
    }
}
