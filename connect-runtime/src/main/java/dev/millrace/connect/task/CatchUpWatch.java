package dev.millrace.connect.task;

/** Decides whether a task has reached the end of its input at least once. Thread-safe. */
public final class CatchUpWatch {
    /** A source can return no records for a moment, and then more. */
    public static final long QUIET_MS = 500;

    private static final long BUSY = -1;

    private volatile boolean caughtUp;
    private long quietAt = BUSY;
    private long quietSinceMs;

    /** Notes the task's own word. */
    public void onEnd() {
        caughtUp = true;
    }

    /** Notes a look at a source that has no word of its own, with its records so far. */
    synchronized void onSample(boolean idle, long records, long nowMs) {
        if (!idle || records != quietAt) {
            quietAt = idle ? records : BUSY;
            quietSinceMs = nowMs;
        } else if (nowMs - quietSinceMs >= QUIET_MS) {
            caughtUp = true;
        }
    }

    public boolean hasCaughtUp() {
        return caughtUp;
    }
}
