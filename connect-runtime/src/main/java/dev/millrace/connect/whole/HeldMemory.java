package dev.millrace.connect.whole;

import java.util.Collection;
import java.util.concurrent.atomic.AtomicLong;

/** The memory for the unfinished transactions of all sinks of a worker. Thread-safe. */
public final class HeldMemory {

    public static final HeldMemory HEAP = new HeldMemory(Runtime.getRuntime().maxMemory() / 3);

    private final long bytesMax;
    private final AtomicLong used = new AtomicLong();

    HeldMemory(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    void add(long bytes) {
        used.addAndGet(bytes);
    }

    /** A small group stays whole while the large ones of other sinks fill the memory. */
    boolean refuses(long groupBytes) {
        return used.get() > bytesMax && groupBytes > bytesMax / 16;
    }

    /** Returns how far one sink reads ahead. These records are not converted yet, and take a quarter of their estimate. */
    long aheadBytesMax() {
        return bytesMax / 4;
    }

    /** Returns how many bytes each of these lanes may read ahead. */
    long shareOf(Collection<Lane> all) {
        long busy = all.stream().filter(lane -> !lane.runs.isEmpty()).count();
        return aheadBytesMax() / Math.max(1, busy);
    }
}
