package dev.millrace.connect.whole;

import java.util.Collection;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Accounts for the memory in which all sinks of a worker buffer records until their transactions are complete. Thread-safe. */
public final class HeldMemory {

    public static final HeldMemory HEAP = new HeldMemory(Runtime.getRuntime().maxMemory() / 3);

    /**
     * The least size of an {@linkplain #addAllowances allowance} for reading ahead. It is a few batches, because a sink must buffer a full batch before it can
     * begin a step whose end is not known yet. This minimum does not apply if it exceeds a quarter of {@link #bytesMax}, which is the largest allowance.
     */
    private static final long AHEAD_BYTES_MIN = 4 * SinkBuffers.BATCH_BYTES;

    private final long bytesMax;
    private final AtomicLong used = new AtomicLong();
    private final AtomicInteger allowances = new AtomicInteger();

    HeldMemory(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    void add(long bytes) {
        used.addAndGet(bytes);
    }

    /** Changes the number of allowances: the equal parts into which the memory for reading ahead is divided. See {@link SinkBuffers#shareOf}. */
    void addAllowances(int difference) {
        allowances.addAndGet(difference);
    }

    /** Returns whether a source batch must be split because the memory is full. A source batch of up to 1/16 of the memory stays whole even then. */
    boolean refuses(long sourceBatchBytes) {
        return used.get() > bytesMax && sourceBatchBytes > bytesMax / 16;
    }

    /**
     * Returns the size of one allowance for reading ahead, in estimated bytes. The estimate for a record includes the memory that it takes once it is
     * converted. Records that are read ahead are not converted yet, so a full allowance really takes about a quarter of the returned size.
     */
    long aheadBytesMax() {
        return Math.min(bytesMax / 4, Math.max(AHEAD_BYTES_MIN, bytesMax / Math.max(1, allowances.get())));
    }

    /** Returns how many bytes each of these buffers may read ahead. */
    long shareOf(Collection<PartitionBuffer> all) {
        long busy = all.stream().filter(buffer -> !buffer.runs.isEmpty()).count();
        return aheadBytesMax() / Math.max(1, busy);
    }
}
