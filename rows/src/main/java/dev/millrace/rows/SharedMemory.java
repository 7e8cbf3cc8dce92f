package dev.millrace.rows;

import java.util.Map;
import java.util.WeakHashMap;

/**
 * Divides an amount of memory among any number of holders, such as threads, tasks or open files. Those that need little keep what they use, and
 * the others share the rest equally. A holder leaves by reporting 0, or when it is garbage. Thread-safe.
 */
public final class SharedMemory {

    private final long bytesMax;
    private final Map<Object, Long> usedByHolder = new WeakHashMap<>();

    public SharedMemory(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Returns the heap divided by a number. */
    public static SharedMemory ofHeap(int divisor) {
        return new SharedMemory(Runtime.getRuntime().maxMemory() / divisor);
    }

    /**
     * Notes the memory that a holder uses, and returns how much it may use. With 100 MB and two other holders that use 10 and 80, that is 45, and
     * the second holder will learn that it has to shrink.
     *
     * @param holder an object that equals only itself
     */
    public synchronized long allowance(Object holder, long usedBytes) {
        usedByHolder.remove(holder);
        long[] others = usedByHolder.values().stream()
                .mapToLong(Long::longValue)
                .sorted()
                .toArray();
        if (usedBytes > 0) {
            usedByHolder.put(holder, usedBytes);
        }
        long left = bytesMax;
        int sharing = others.length + 1;
        for (long other : others) {
            if (other < left / sharing) {
                left -= other;
                sharing--;
            }
        }
        return left / sharing;
    }

    /** Notes the memory that a holder uses, and returns whether others need a part of it. A holder that is alone has only its own limit. */
    public boolean mustShrink(Object holder, long usedBytes) {
        return allowance(holder, usedBytes) < Math.min(usedBytes, bytesMax);
    }

    public synchronized void release(Object holder) {
        usedByHolder.remove(holder);
    }

    /** Returns the least {@link #allowance} of a holder that uses any memory. */
    public synchronized long equalShare() {
        return bytesMax / Math.max(1, usedByHolder.size());
    }
}
