package dev.millrace.connect.task;

import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Holds the orders of this process to all its tasks of a connector. They outlast restarts of the tasks. Thread-safe. */
public final class ConnectorOrders {

    private volatile boolean endExpected;
    private final AtomicLong commitRequests = new AtomicLong();
    private volatile boolean lastRequestFlushes;
    private volatile @Nullable InputEnd inputEnd;
    private volatile boolean heldBack;
    private volatile @Nullable String lossRefusal;

    /** Makes the tasks of a source wait for its readers, or go on. Unlike a pause, this shows in no state and ends with the process. */
    public void holdBack(boolean wanted) {
        heldBack = wanted;
    }

    public boolean isHeldBack() {
        return heldBack;
    }

    /** Makes a sink fail with this message, in place of a warning, when records that its target needs are deleted. */
    public void refuseLoss(String message) {
        lossRefusal = message;
    }

    public @Nullable String lossRefusal() {
        return lossRefusal;
    }

    /** Announces that {@link #flushAt} follows soon. */
    public void expectEnd() {
        endExpected = true;
    }

    public boolean isEndExpected() {
        return endExpected;
    }

    /**
     * Asks the tasks of a sink to flush when they have read up to these offsets. Returns whether they have done so.
     *
     * @param offsets the end of each partition that the sink reads
     */
    public synchronized boolean flushAt(Map<TopicPartition, Long> offsets) {
        InputEnd end = inputEnd;
        if (end == null || !end.offsets().equals(offsets)) {
            end = new InputEnd(offsets);
            inputEnd = end;
        }
        return end.isFlushed();
    }

    public @Nullable InputEnd inputEnd() {
        return inputEnd;
    }

    /** Has the sink's tasks on this worker commit. A busy task would do so only after its interval. */
    public void requestCommit(boolean flushes) {
        lastRequestFlushes = flushes;
        commitRequests.incrementAndGet();
    }

    public boolean lastRequestFlushes() {
        return lastRequestFlushes;
    }

    public long commitRequests() {
        return commitRequests.get();
    }
}
