package dev.millrace.streams.runtime.commit;

import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides the default of {@code transaction.timeout.ms} for the producers of one thread. It is short, since the open transaction of a dead
 * instance holds up all readers. But no commit can split the work of one record, such as closing a window with millions of keys. So a transaction
 * that has failed after such work is tried again with more time. The stream thread only.
 */
public final class TransactionTimeout {

    private static final Logger LOG = LoggerFactory.getLogger(TransactionTimeout.class);

    /** The time that a transaction has beyond its planned length. */
    public static final long SPARE_MS = 10_000;

    private static final int GROWTH = 4;

    /** The default of {@code max.poll.interval.ms}: longer work costs the thread its tasks. */
    private static final long RAISED_MS_MAX = 300_000;

    private final long defaultMs;
    private final LongSupplier runningMs;
    private long timeoutMs;
    private long beginMs;
    private boolean working;
    private long workMs;

    /**
     * Starts with the default.
     *
     * @param plannedMs the commit interval, and the longest wait for calls
     * @param runningMs see {@link dev.millrace.streams.process.schedule.Clock#runningMs}
     */
    public TransactionTimeout(long plannedMs, LongSupplier runningMs) {
        this.defaultMs = Math.min(plannedMs, Integer.MAX_VALUE - SPARE_MS) + SPARE_MS;
        this.runningMs = runningMs;
        this.timeoutMs = defaultMs;
    }

    public int millis() {
        return (int) timeoutMs;
    }

    void onBegin() {
        beginMs = runningMs.getAsLong();
        working = true;
    }

    /** Ends the work of the transaction. A commit that is slow after that waits for the brokers. */
    void onCommitStart() {
        if (working) {
            workMs = runningMs.getAsLong() - beginMs;
            working = false;
        }
    }

    /** Sets the timeout of the next producer, after a transaction has failed. */
    void onFailure() {
        onCommitStart();
        if (workMs < timeoutMs - SPARE_MS / 2) {
            timeoutMs = defaultMs;
        } else if (timeoutMs < RAISED_MS_MAX) {
            timeoutMs = Math.min(RAISED_MS_MAX, GROWTH * timeoutMs);
            LOG.warn(
                    "A transaction took too long, so the default of transaction.timeout.ms is raised: workMs={} timeoutMs={}",
                    workMs,
                    timeoutMs);
        }
    }
}
