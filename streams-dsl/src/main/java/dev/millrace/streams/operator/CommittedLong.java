package dev.millrace.streams.operator;

/** A number that is committed with the offsets of its task, and so has the same value after a restart. */
public final class CommittedLong {

    /** Names the amount of work that a task has left for later. Steps and the end of the input wait while it is positive. */
    public static final char DEFERRED_TAG = '+';

    private long value;

    public CommittedLong(long value) {
        this.value = value;
    }

    public long get() {
        return value;
    }

    public void set(long next) {
        value = next;
    }
}
