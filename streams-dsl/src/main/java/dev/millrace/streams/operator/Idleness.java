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
}
