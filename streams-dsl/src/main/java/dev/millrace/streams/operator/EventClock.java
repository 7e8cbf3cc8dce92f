package dev.millrace.streams.operator;

import dev.millrace.streams.plan.time.Millis;
import dev.millrace.streams.plan.time.TimePolicy;
import java.util.function.BooleanSupplier;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The event time of one operator, which decides when its windows close. It moves with the operator's records, and never back.
 *
 * <p>If the records come from several input partitions, the clock {@linkplain #waiting waits}: it follows them only as far as the watermark.
 */
public final class EventClock {

    public static final long UNKNOWN = -1;

    private final long graceMs;
    private final long jumpMsMax;
    private final CommittedLong timeMs;
    private final CommittedLong previousMs;
    private final CommittedLong closedMs;

    /** The time that the records have reached; the same object as {@link #timeMs} unless the clock waits. */
    private final CommittedLong highestMs;

    /** Null unless the clock waits. */
    private final @Nullable LongUnaryOperator sourceTimes;

    private long sourceTimeMs = UNKNOWN;

    /**
     * Creates a clock.
     *
     * @param previousMs the timestamp of the last record; it matters only with a limit on jumps
     * @param closedMs the close time that idle input has caused
     */
    public EventClock(
            long graceMs, long jumpMsMax, CommittedLong timeMs, CommittedLong previousMs, CommittedLong closedMs) {
        this(graceMs, jumpMsMax, timeMs, previousMs, closedMs, timeMs, null);
    }

    private EventClock(
            long graceMs,
            long jumpMsMax,
            CommittedLong timeMs,
            CommittedLong previousMs,
            CommittedLong closedMs,
            CommittedLong highestMs,
            @Nullable LongUnaryOperator sourceTimes) {
        this.highestMs = highestMs;
        this.sourceTimes = sourceTimes;
        this.graceMs = graceMs;
        this.jumpMsMax = jumpMsMax;
        this.timeMs = timeMs;
        this.previousMs = previousMs;
        this.closedMs = closedMs;
    }

    /**
     * Returns a view of this clock that waits for the watermark.
     *
     * @param sources returns the {@linkplain Origin source time} of the current record, given its timestamp
     */
    public EventClock waiting(CommittedLong highest, LongUnaryOperator sources) {
        return new EventClock(graceMs, jumpMsMax, timeMs, previousMs, closedMs, highest, sources);
    }

    public EventClock withoutJumpLimit() {
        return new EventClock(graceMs, TimePolicy.NEVER, timeMs, previousMs, closedMs, highestMs, sourceTimes);
    }

    /**
     * Moves the clock to the time of a record. With a limit on jumps, it moves at most that far beyond its own time or that of the previous
     * record. So a real gap in the input takes two records, and the first record of all moves nothing.
     */
    public void observe(long timestampMs) {
        if (sourceTimes != null) {
            sourceTimeMs = sourceTimes.applyAsLong(timestampMs);
        }
        long reachedMs = timestampMs;
        if (jumpMsMax != TimePolicy.NEVER) {
            if (timestampMs == previousMs.get()) {
                return; // The records that flatMap makes of one record don't confirm each other.
            }
            long trustedMs = Math.max(highestMs.get(), previousMs.get());
            previousMs.set(timestampMs);
            reachedMs = trustedMs == UNKNOWN ? UNKNOWN : trustedMs + Math.min(timestampMs - trustedMs, jumpMsMax);
        }
        if (reachedMs > highestMs.get()) {
            highestMs.set(reachedMs);
        }
    }

    /** Moves a clock that waits up to the watermark, but not beyond its records. */
    public void advance(long watermarkMs) {
        timeMs.set(Math.max(timeMs.get(), Math.min(watermarkMs, highestMs.get())));
    }

    /**
     * Moves a clock that waits from one closing time to the next, and no further than the results are sent.
     *
     * @param firstClosingAfter returns the first closing time of a result after the given one
     * @return false if the time was up before the watermark was reached
     */
    public boolean advanceInSteps(
            long watermarkMs, LongUnaryOperator firstClosingAfter, Runnable sendClosed, BooleanSupplier timeIsUp) {
        long lastMs = Math.min(watermarkMs, highestMs.get());
        for (boolean goOn = true; goOn && timeMs.get() < lastMs; goOn = !timeIsUp.getAsBoolean()) {
            advance(Math.min(lastMs, Millis.sum(firstClosingAfter.applyAsLong(closeTimeMs()), graceMs)));
            sendClosed.run();
        }
        return timeMs.get() >= lastMs;
    }

    /** Returns the event time, or {@link #UNKNOWN}. */
    public long timeMs() {
        return timeMs.get();
    }

    /** Returns the time that the records have reached, whatever the watermark. */
    public long highestMs() {
        return highestMs.get();
    }

    /** Returns the event time for the last observed record. It does not wait for the watermark as far as the record's own source has come. */
    public long recordTimeMs() {
        return Math.max(timeMs.get(), Math.min(highestMs.get(), sourceTimeMs));
    }

    /** Returns the close time that decides whether the last observed record is late. */
    public long recordCloseTimeMs() {
        return Math.max(recordTimeMs() - graceMs, closedMs.get());
    }

    /** Returns the event time less the grace period, or a later time up to which idle input has closed the windows. */
    public long closeTimeMs() {
        return Math.max(timeMs.get() - graceMs, closedMs.get());
    }

    /** Returns the close time that the wall clock has reached, or at the end of the input the greatest time. */
    public long dueTimeMs(Idleness idleness) {
        return idleness.isEndOfInput() ? Long.MAX_VALUE : idleness.eventTimeMs(highestMs.get()) - graceMs;
    }

    /**
     * Closes the open windows that are {@linkplain #dueTimeMs due}. Later windows stay open, so that old input can continue after a pause.
     *
     * @param lastEndMs the close time at which the latest open window is closed. If windows that are not due are left out, a wrong timestamp in
     *     the future does not close the time before it
     * @return whether the close time has moved
     */
    public boolean onIdle(Idleness idleness, long lastEndMs) {
        long wantedMs = Math.min(lastEndMs, dueTimeMs(idleness));
        if (wantedMs <= Math.max(closeTimeMs(), UNKNOWN)) {
            return false;
        }
        closedMs.set(wantedMs);
        return true;
    }
}
