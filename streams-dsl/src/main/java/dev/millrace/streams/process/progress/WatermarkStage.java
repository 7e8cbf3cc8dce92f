package dev.millrace.streams.process.progress;

import dev.millrace.streams.operator.EventClock;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.plan.time.Millis;
import dev.millrace.streams.plan.time.TimePolicy;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** The watermark of one operator in a task. It is the lowest of its limits. The watermark of its results is also no later than those that it holds back. */
final class WatermarkStage {

    /** Only a record moves a clock. Results that the watermark has passed hold up the operators downstream for this long. */
    private static final long OVERDUE_WAIT_MS = 30_000;

    private final Operator operator;
    private final boolean waits;
    private final List<LongSupplier> limits;
    private final long overdueWaitMs;

    private boolean isRead;
    private long passedMs = EventClock.UNKNOWN;
    private long resultsMs = EventClock.UNKNOWN;
    private long overdueMs = Long.MAX_VALUE;
    private long overdueSinceMs;

    /** @param waits whether the operator's clock waits for the watermark */
    WatermarkStage(Operator operator, boolean waits, List<LongSupplier> limits, TimePolicy time) {
        this.operator = operator;
        this.waits = waits;
        this.limits = limits;
        this.overdueWaitMs = Millis.sum(OVERDUE_WAIT_MS, time.idleMs() == TimePolicy.NEVER ? 0 : time.idleMs());
    }

    /** Returns the watermark of the operator's results. */
    LongSupplier results() {
        isRead = true;
        return () -> resultsMs;
    }

    /** Returns the time beyond which the operator's clock has not moved. */
    long clockLimitMs() {
        return waits ? passedMs : Long.MAX_VALUE;
    }

    /**
     * Passes the watermark through the operator. Returns false if the time was up before it had sent the released results.
     *
     * @param inputIsFinite whether to wait for held results without a time limit, since the end of the input releases them
     */
    boolean advance(long nowMs, boolean inputIsFinite, BooleanSupplier timeIsUp) {
        long watermarkMs = Long.MAX_VALUE;
        for (LongSupplier limit : limits) {
            watermarkMs = Math.min(watermarkMs, limit.getAsLong());
        }
        if (waits && !operator.onWatermark(watermarkMs, timeIsUp)) {
            return false;
        }
        passedMs = watermarkMs;
        if (isRead) {
            resultsMs = Math.min(
                    watermarkMs, inputIsFinite ? operator.earliestHeldMs(EventClock.UNKNOWN) : awaitedMs(nowMs));
        }
        return true;
    }

    /** Returns the earliest timestamp of the held results that the operators downstream wait for. */
    private long awaitedMs(long nowMs) {
        long heldMs = operator.earliestHeldMs(EventClock.UNKNOWN);
        long notDueMs = operator.earliestHeldMs(passedMs);
        if (heldMs == notDueMs || heldMs != overdueMs) {
            overdueMs = heldMs == notDueMs ? Long.MAX_VALUE : heldMs;
            overdueSinceMs = nowMs;
        }
        return nowMs - overdueSinceMs >= overdueWaitMs ? notDueMs : heldMs;
    }
}
