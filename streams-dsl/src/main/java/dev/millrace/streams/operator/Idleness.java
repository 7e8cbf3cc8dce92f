package dev.millrace.streams.operator;

import java.util.function.BooleanSupplier;

/**
 * A time without input.
 *
 * @param durationMs how long the task has had no record
 * @param timeIsUp tells an operator with many results to stop after the current one; it is called again after a commit
 */
public record Idleness(long wallClockMs, long durationMs, BooleanSupplier timeIsUp) {

    /** The end of a finite input. */
    public static final Idleness END_OF_INPUT = new Idleness(Long.MAX_VALUE, Long.MAX_VALUE);

    /** Creates an idleness whose results are sent in one step. */
    public Idleness(long wallClockMs, long durationMs) {
        this(wallClockMs, durationMs, () -> false);
    }

    public Idleness within(BooleanSupplier limit) {
        return new Idleness(wallClockMs, durationMs, limit);
    }

    public boolean isEndOfInput() {
        return wallClockMs == END_OF_INPUT.wallClockMs;
    }

    /** Returns how far an event time is taken to have moved: to the wall clock, or at its speed if it is ahead of it. */
    public long eventTimeMs(long lastMs) {
        return isEndOfInput() ? Long.MAX_VALUE : Math.max(wallClockMs, lastMs + durationMs);
    }
}
