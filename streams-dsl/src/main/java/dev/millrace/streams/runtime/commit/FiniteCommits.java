package dev.millrace.streams.runtime.commit;

import dev.millrace.streams.config.Settings;

/** Spaces the commits of a finite input, of which only the last results count. An interval that the user has set holds. */
public final class FiniteCommits {

    /** A transaction costs requests for each partition that a job writes. A longer one would keep the sinks waiting. */
    private static final long TRANSACTION_MS = 400;

    /** Each commit stores and sends every changed key, so commits of many keys are further apart. */
    private static final long FLUSHED_RECORDS_PER_MS = 5;

    private static final long PAUSE_MS_MAX = 30_000;

    /** About the memory of a group that an operator holds for its next flush. */
    private static final long HELD_BYTES_PER_RECORD = 250;

    private FiniteCommits() {}

    /** Returns the least time from a commit to the next one, given the records that its flush has sent. */
    public static long pauseMs(Settings settings, long flushedRecords) {
        if (settings.given().containsKey(Settings.COMMIT_INTERVAL_MS)) {
            return 0;
        }
        return Math.max(
                settings.exactlyOnce() ? TRANSACTION_MS : 0,
                Math.min(PAUSE_MS_MAX, flushedRecords / FLUSHED_RECORDS_PER_MS));
    }

    /** Returns the same for a flush that is yet to come. A load whose groups fit the memory thus stores them once in this time. */
    public static long delayMs(Settings settings, long heldBytes) {
        return heldBytes == 0 ? 0 : pauseMs(settings, heldBytes / HELD_BYTES_PER_RECORD);
    }
}
