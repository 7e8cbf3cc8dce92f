package dev.millrace.streams.process.schedule;

/** A monotonic clock in milliseconds. Only differences are meaningful. */
public interface Clock {

    long nowMs();

    /**
     * Returns the time as of a few milliseconds ago. As cheap as reading a field, so it can be called after each record.
     */
    long roughlyNowMs();

    /** Returns a time that stands still while the process is paused. */
    default long runningMs() {
        return roughlyNowMs();
    }
}
