package dev.millrace.streams.processor;

/** The time that drives a {@link Punctuator}. */
public enum PunctuationType {
    /** The highest event time of the task's input. It stands still without input. */
    STREAM_TIME,
    WALL_CLOCK_TIME
}
