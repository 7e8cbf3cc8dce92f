package dev.millrace.connect.health;

/**
 * Decides when the dead letters of one connector are counted: at first, for a while after a record has failed, and as long as some are pending.
 * Otherwise they are counted rarely, for a task that has ended before it could tell of its failed record. One thread.
 */
public final class LetterCounts {
    /** A letter shows only after its transaction, which may be as long as a commit's interval. */
    static final long COMMIT_MS_MAX = 70_000;

    static final long PAUSE_MS_MIN = 3_000;
    static final long PAUSE_AFTER_FAILURE_MS = 30_000;
    static final long PAUSE_MS_MAX = 600_000;
    private static final int PAUSE_PER_WORK = 20;

    private long failedRecords;
    private long watchedUntilMs;
    private long nextMs;
    private boolean mayHavePending = true;

    /** @param failed the failed records of the connector's tasks */
    public boolean isDue(long failed, long nowMs) {
        if (failed != failedRecords) {
            failedRecords = failed;
            watchedUntilMs = nowMs + COMMIT_MS_MAX;
            if (!mayHavePending) { // The first letter must not wait for the pause after a slow count.
                nextMs = Math.min(nextMs, nowMs + PAUSE_MS_MIN);
            }
        }
        return nowMs >= nextMs && (mayHavePending || nowMs < watchedUntilMs || nowMs - nextMs >= PAUSE_MS_MAX);
    }

    public void onCounted(boolean hasPending, long startMs, long nowMs) {
        mayHavePending = hasPending;
        nextMs = nowMs + Math.max(PAUSE_MS_MIN, PAUSE_PER_WORK * (nowMs - startMs));
    }

    public void onFailure(long nowMs) {
        mayHavePending = true;
        nextMs = nowMs + PAUSE_AFTER_FAILURE_MS;
    }
}
