package dev.millrace.broker.quota;

/** Limits the bytes per second that throttled replicas send or receive (KIP-73). Any thread. */
public final class ReplicationThrottle {
    /** Unused allowance is kept for this long, which covers the wait of a fetch. */
    private static final long BURST_MS = 1_000;

    private long bytesPerSecond = Long.MAX_VALUE;

    /** The time at which the bytes so far are within the limit. */
    private double paidAtMs;

    public synchronized void limit(long newBytesPerSecond) {
        if (newBytesPerSecond != bytesPerSecond) {
            bytesPerSecond = newBytesPerSecond;
            paidAtMs = 0;
        }
    }

    public synchronized void record(long bytes, long nowMs) {
        paidAtMs = Math.max(paidAtMs, (double) (nowMs - BURST_MS)) + bytes * 1000.0 / Math.max(1, bytesPerSecond);
    }

    public synchronized boolean isExceeded(long nowMs) {
        return paidAtMs > nowMs;
    }
}
