package dev.millrace.streams.operator;

/**
 * An operator with open calls to a service. Its {@link Operator#flush} returns false until they have ended, so that no offset is committed before
 * its result. It never blocks, and no other thread touches it: the task's thread looks for results.
 */
public interface Caller {

    long NO_CALLS = Long.MAX_VALUE;

    /** Forwards the results that are ready. */
    void forwardResults();

    /** Returns whether the task has to wait before it processes another record. */
    boolean isFull();

    /** Returns how long the thread may wait before it looks for results again, or {@link #NO_CALLS}. */
    long waitMs();
}
