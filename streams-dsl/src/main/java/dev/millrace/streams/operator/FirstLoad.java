package dev.millrace.streams.operator;

/**
 * Lets the operators of a task send the results of a first load one after the other, so that no result is sent and then taken back.
 *
 * <p>Aggregates and outer joins only store their input until the task has read up to its first position. Each flush then goes through them in
 * the order of the plan. One of them may send its results once all before it are done. A commit interrupts that at times. The task's thread only.
 */
public final class FirstLoad {

    /** Each commit logs the changed groups downstream again, so commits are rare. But their transactions must not time out. */
    private static final long COMMIT_INTERVAL_MS = 2_000;

    private boolean isRead;
    private boolean hasResultsLeft;
    private long commitAtMs = Long.MAX_VALUE;

    public void onInputRead() {
        isRead = true;
    }

    public void beforeFlush() {
        hasResultsLeft = false;
    }

    public void beforeCommit() {
        commitAtMs = Long.MAX_VALUE;
    }

    /** Returns whether the operator that is being flushed may send its results. Input without positions has no end to wait for. */
    public boolean maySend(Stepping stepping) {
        return (isRead || stepping != Stepping.UNDER_WAY) && !hasResultsLeft;
    }

    /** Notes that an operator has to pause, and returns whether it is time for a commit. */
    public boolean onPause(long nowMs) {
        hasResultsLeft = true;
        commitAtMs = Math.min(commitAtMs, nowMs + COMMIT_INTERVAL_MS);
        return nowMs >= commitAtMs;
    }

    /** Returns whether an operator has paused in the last flush. */
    public boolean hasResultsLeft() {
        return hasResultsLeft;
    }
}
