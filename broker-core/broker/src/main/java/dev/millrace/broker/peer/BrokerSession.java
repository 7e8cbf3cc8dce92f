package dev.millrace.broker.peer;

import java.util.function.LongSupplier;

/** The state of a broker's session with the controller. The metadata loop writes; any thread reads. */
public final class BrokerSession {
    public static final long NO_EPOCH = -1;

    private final LongSupplier nowMs;
    private final long timeoutMs;
    private volatile long epoch = NO_EPOCH;
    private volatile long contactAtMs;

    public BrokerSession(LongSupplier nowMs, long timeoutMs) {
        this.nowMs = nowMs;
        this.timeoutMs = timeoutMs;
    }

    /** Returns the broker epoch of this process, or {@link #NO_EPOCH} before its registration. */
    public long epoch() {
        return epoch;
    }

    public boolean isExpired() {
        return nowMs.getAsLong() - contactAtMs > timeoutMs;
    }

    public void onRegistered(long brokerEpoch) {
        epoch = brokerEpoch;
        onContact();
    }

    public void onContact() {
        contactAtMs = nowMs.getAsLong();
    }
}
