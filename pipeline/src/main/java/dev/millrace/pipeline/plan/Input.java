package dev.millrace.pipeline.plan;

/** The end of a pipeline's input, which decides the {@link Order} of its parts. */
public enum Input {
    /** A source may never be without records. */
    CONTINUOUS,
    /** All sources catch up, and may have more records later. */
    PAUSING,
    /** All sources end, and then jobs send the results that they hold back. */
    FINITE
}
