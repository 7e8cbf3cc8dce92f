package dev.millrace.streams.operator;

/**
 * Lets the operators of a task send the results of a first load one after the other, so that no result is sent and then taken back.
 *
 * <p>Aggregates, outer joins and OVER only store their input until the task has read up to its first position. Each flush then goes through them in
 * the order of the plan, and one of them may send its results once all before it are done. That may take long, so they pause for a commit after
 * some seconds, or when the memory is full. The task's thread only.
 */
public final class FirstLoad {

    /** Each commit logs the changed groups downstream again, so commits are rare. But their transactions must not time out. */
    private static final long COMMIT_INTERVAL_MS = 2_000;

    private boolean isRead;
    private boolean hasResultsLeft;
    private boolean awaitsCommit;
    private long commitAtMs = Long.MAX_VALUE;

    public void onInputRead() {
        isRead = true;
    }

    public void beforeFlush() {
        hasResultsLeft = false;
    }

    public void beforeCommit() {
        awaitsCommit = false;
        commitAtMs = Long.MAX_VALUE;
    }

    /** Returns whether it is the turn of the operator that is being flushed. Input without positions has no end to wait for. */
    public boolean isTurn(Stepping stepping) {
        return (isRead || stepping != Stepping.UNDER_WAY) && !hasResultsLeft;
    }

    /** Notes that an operator has sent the results of one key. */
    public void onSent(long nowMs, boolean isMemoryFull) {
        commitAtMs = Math.min(commitAtMs, nowMs + COMMIT_INTERVAL_MS);
        awaitsCommit = isMemoryFull || nowMs >= commitAtMs;
    }

    /** Returns whether no further results may be sent before the next commit. */
    public boolean awaitsCommit() {
        return awaitsCommit;
    }

    /** Notes that an operator has had its turn, and still holds results. */
    public void onPause() {
        hasResultsLeft = true;
    }

    /** Returns whether an operator has paused in the last flush. */
    public boolean hasResultsLeft() {
        return hasResultsLeft;
    }
}
