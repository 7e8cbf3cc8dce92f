package dev.millrace.broker.network.memory;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Owns the memory budget for the unsent responses of all connections. Every connection may have one; more only while it
 * holds less than is free. Thousands of clients that never read therefore cost no more than a few. If these first
 * responses are so large that they exceed the ceiling, the connections that have waited longest are closed. Any thread.
 */
public final class UnsentResponseMemory {

    /** Maximum number of log bytes copied into one response. */
    private static final int COPIED_BYTES_MAX = 256 << 10;

    /**
     * A copy takes at most one part in this many of the free memory, so that clients that never read leave some to the
     * next one.
     */
    private static final int COPIES_PER_FREE = 256;

    /** A connection that holds no more than this is never closed for it. */
    static final int SMALL_BYTES_MAX = 16 << 10;

    private final long bytesMax;
    private final long ceilingBytes;
    private final AtomicLong bytesHeld = new AtomicLong();

    /** The bytes of each connection that holds many, in the order of their last change. The key closes it. */
    private final Map<Runnable, Long> holders = new LinkedHashMap<>();

    private long holdersBytes;

    public UnsentResponseMemory(long bytesMax, long ceilingBytes) {
        this.bytesMax = bytesMax;
        this.ceilingBytes = ceilingBytes;
    }

    /** Records how many bytes a connection holds now, and closes others as far as the ceiling demands. */
    void onHeld(Runnable evict, long bytes) {
        List<Runnable> evicted = new ArrayList<>();
        synchronized (this) {
            forget(evict);
            if (bytes > SMALL_BYTES_MAX) {
                while (holdersBytes + bytes > ceilingBytes && !holders.isEmpty()) {
                    Runnable oldest = holders.keySet().iterator().next();
                    forget(oldest);
                    evicted.add(oldest);
                }
                holders.put(evict, bytes);
                holdersBytes += bytes;
            }
        }
        evicted.forEach(Runnable::run);
    }

    private void forget(Runnable holder) {
        Long bytes = holders.remove(holder);
        holdersBytes -= bytes == null ? 0 : bytes;
    }

    public void change(long bytes) {
        bytesHeld.addAndGet(bytes);
    }

    public long bytesHeld() {
        return bytesHeld.get();
    }

    /** Returns whether a connection with this many unsent bytes may take another request. */
    boolean mayAdd(long bytesOfConnection) {
        return bytesOfConnection == 0 || bytesOfConnection < bytesMax - bytesHeld.get();
    }

    /** Returns how many bytes of log data may be copied into a response instead of being sent from the file. */
    public int copiedBytesMax() {
        return (int) Math.max(0, Math.min(COPIED_BYTES_MAX, (bytesMax - bytesHeld.get()) / COPIES_PER_FREE));
    }
}
