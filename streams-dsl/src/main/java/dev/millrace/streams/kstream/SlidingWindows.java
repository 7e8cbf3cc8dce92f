package dev.millrace.streams.kstream;

import java.time.Duration;

/**
 * Windows of a fixed size that follow the records of a key: one ends at each record, and one begins right after it if it has other records. Start
 * and end are both included. A window closes when the highest event time has passed its end by more than the grace period.
 *
 * <p>A window starts from a copy of its neighbour, so a late record may be missing from windows that are created after it.
 *
 * @param timeDifferenceMs the greatest distance of two records in one window
 */
public record SlidingWindows(long timeDifferenceMs, long graceMs) {

    public SlidingWindows {
        WindowLengths.check("time difference of sliding windows", timeDifferenceMs);
        WindowLengths.check("grace period", graceMs);
    }

    public static SlidingWindows ofTimeDifferenceWithNoGrace(Duration timeDifference) {
        return ofTimeDifferenceAndGrace(timeDifference, Duration.ZERO);
    }

    /** Returns windows with a grace period, which may be {@link TimeWindows#UNLIMITED_GRACE}. */
    public static SlidingWindows ofTimeDifferenceAndGrace(Duration timeDifference, Duration afterWindowEnd) {
        return new SlidingWindows(timeDifference.toMillis(), afterWindowEnd.toMillis());
    }
}
