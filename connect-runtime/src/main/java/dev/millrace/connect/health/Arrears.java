package dev.millrace.connect.health;

import org.jspecify.annotations.Nullable;

/**
 * Decides up to which time a task has handled its input, across its restarts. It notes the length of the backlog, and moves on to the time of
 * that note when so many records have passed. One thread.
 */
public final class Arrears {
    /** A task that has handled so many records has all that were waiting at this time. */
    private record Mark(long handled, long atMs) {}

    private @Nullable Long behindSinceMs;
    private @Nullable Mark mark;
    private @Nullable Mark last;

    /** @param inherited the time that the task's previous worker has published */
    public Arrears(@Nullable Long inherited) {
        this.behindSinceMs = inherited;
    }

    /** Returns the time from which input may be unhandled; null if the task had handled all at the last sample. */
    public @Nullable Long behindSinceMs() {
        return behindSinceMs;
    }

    /**
     * @param handled the records since the task's last start
     * @param waiting its backlog; null if that is unknown, or the task does not work
     */
    public void onSample(long handled, @Nullable Long waiting, long nowMs) {
        Mark before = last == null ? new Mark(handled, nowMs) : last;
        last = new Mark(handled, nowMs);
        if (waiting != null && waiting == 0) {
            behindSinceMs = null;
            mark = null;
            return;
        }
        // A backlog counts offsets without records too, so a task that keeps up may not reach its mark.
        if (behindSinceMs == null || (waiting != null && waiting <= handled - before.handled)) {
            behindSinceMs = before.atMs;
            mark = null;
        } else if (mark != null && handled >= mark.handled) {
            behindSinceMs = mark.atMs;
            mark = null;
        }
        if (mark == null && waiting != null) {
            mark = new Mark(handled + waiting, nowMs);
        }
    }

    /** The count of handled records begins again. */
    public void onRestart() {
        mark = null;
        last = last == null ? null : new Mark(0, last.atMs);
    }
}
