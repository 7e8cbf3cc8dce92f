package dev.millrace.connector.datagen.source;

import java.util.function.DoubleSupplier;

/** Decides when records are due. Times count from the task's start. Not thread-safe. */
final class Pacer {

    /** A task makes up for this much delay. A longer pause is not followed by a longer burst. */
    private static final long BACKLOG_MS_MAX = 1_000;

    private final DoubleSupplier intervalsMs;
    private double dueMs;

    Pacer(DoubleSupplier intervalsMs) {
        this.intervalsMs = intervalsMs;
    }

    /** Returns the time until the next record; 0 if it is due. */
    long delayMs(long elapsedMs) {
        return Math.max(0, (long) Math.ceil(dueMs) - elapsedMs);
    }

    /** Counts a record if one is due. */
    boolean tryAcquire(long elapsedMs) {
        if (dueMs > elapsedMs) {
            return false;
        }
        dueMs = Math.max(dueMs, (double) (elapsedMs - BACKLOG_MS_MAX)) + intervalsMs.getAsDouble();
        return true;
    }
}
