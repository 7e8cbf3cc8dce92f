package dev.millrace.pipeline.notify;

import org.jspecify.annotations.Nullable;

/**
 * A change of a part's health.
 *
 * @param relapses the troubles in a row that have come soon after a recovery
 * @param impact of a failing part, if it is known
 */
record Event(
        String part,
        Kind kind,
        long atMs,
        int relapses,
        @Nullable Impact impact) {

    Event(String part, Kind kind, long atMs, int relapses) {
        this(part, kind, atMs, relapses, null);
    }

    enum Kind {
        FAILING,
        BEHIND,
        RECOVERED,
        /** Its part is the pipeline. */
        RUN_FAILED
    }
}
