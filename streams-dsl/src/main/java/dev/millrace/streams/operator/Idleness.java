package dev.millrace.streams.operator;

/**
 * A time without input.
 *
 * @param durationMs how long the task has had no record
 */
public record Idleness(long wallClockMs, long durationMs) {

    /** The end of a finite input. */
    public static final Idleness END_OF_INPUT = new Idleness(Long.MAX_VALUE, Long.MAX_VALUE);

    public boolean isEndOfInput() {
        return equals(END_OF_INPUT);
    }

    /** Returns how far an event time is taken to have moved: to the wall clock, or at its speed if it is ahead of it. */
    public long eventTimeMs(long lastMs) {
        return isEndOfInput() ? Long.MAX_VALUE : Math.max(wallClockMs, lastMs + durationMs);
    }
}
