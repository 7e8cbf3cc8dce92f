package dev.millrace.streams.kstream;

import java.time.Duration;

/**
 * Sessions: the records of a key that are at most a gap apart. A session's window runs from its first record to its last, both included. It
 * closes when the highest event time has passed its end by more than the gap and the grace period.
 */
public record SessionWindows(long gapMs, long graceMs) {

    public SessionWindows {
        WindowLengths.check("gap between sessions", gapMs);
        WindowLengths.check("grace period", graceMs);
    }

    public static SessionWindows ofInactivityGapWithNoGrace(Duration inactivityGap) {
        return ofInactivityGapAndGrace(inactivityGap, Duration.ZERO);
    }

    /** Returns sessions with a grace period, which may be {@link TimeWindows#UNLIMITED_GRACE}. */
    public static SessionWindows ofInactivityGapAndGrace(Duration inactivityGap, Duration afterWindowEnd) {
        return new SessionWindows(inactivityGap.toMillis(), afterWindowEnd.toMillis());
    }
}
