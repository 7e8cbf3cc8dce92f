package dev.millrace.streams.operator;

import dev.millrace.streams.plan.TimePolicy;

/** The event time of one operator, which decides when its windows close. It moves with the operator's records, and never back. */
public final class EventClock {

    public static final long UNKNOWN = -1;

    private final long graceMs;
    private final long jumpMsMax;
    private final CommittedLong timeMs;
    private final CommittedLong previousMs;
    private final CommittedLong closedMs;

    /**
     * Creates a clock.
     *
     * @param previousMs the timestamp of the last record; it matters only with a limit on jumps
     * @param closedMs the close time that idle input has caused
     */
    public EventClock(
            long graceMs, long jumpMsMax, CommittedLong timeMs, CommittedLong previousMs, CommittedLong closedMs) {
        this.graceMs = graceMs;
        this.jumpMsMax = jumpMsMax;
        this.timeMs = timeMs;
        this.previousMs = previousMs;
        this.closedMs = closedMs;
    }

    /**
     * Moves the clock to the time of a record. With a limit on jumps, it moves at most that far beyond its own time or that of the previous
     * record. So a real gap in the input takes two records, and the first record of all moves nothing.
     */
    public void observe(long timestampMs) {
        long reachedMs = timestampMs;
        if (jumpMsMax != TimePolicy.NEVER) {
            if (timestampMs == previousMs.get()) {
                return; // The records that flatMap makes of one record don't confirm each other.
            }
            long trustedMs = Math.max(timeMs.get(), previousMs.get());
            previousMs.set(timestampMs);
            reachedMs = trustedMs == UNKNOWN ? UNKNOWN : trustedMs + Math.min(timestampMs - trustedMs, jumpMsMax);
        }
        if (reachedMs > timeMs.get()) {
            timeMs.set(reachedMs);
        }
    }

    /** Returns the event time, or {@link #UNKNOWN}. */
    public long timeMs() {
        return timeMs.get();
    }

    /** Returns the event time less the grace period, or a later time up to which idle input has closed the windows. */
    public long closeTimeMs() {
        return Math.max(timeMs.get() - graceMs, closedMs.get());
    }

    /** Returns the close time that the wall clock has reached, or at the end of the input the greatest time. */
    public long dueTimeMs(Idleness idleness) {
        return idleness.isEndOfInput() ? Long.MAX_VALUE : idleness.eventTimeMs(timeMs.get()) - graceMs;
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
