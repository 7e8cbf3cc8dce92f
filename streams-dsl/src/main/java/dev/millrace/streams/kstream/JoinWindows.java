package dev.millrace.streams.kstream;

import java.time.Duration;

/**
 * The span of event time in which the records of two streams are partners: a right record from {@code beforeMs} before a left one to {@code afterMs}
 * after it, both included. A record's window closes when event time has passed its end by more than the grace period.
 */
public record JoinWindows(long beforeMs, long afterMs, long graceMs) {

    /** Leaves room for the sums of timestamps, sizes and grace periods. */
    private static final long SPAN_MS_MAX = Long.MAX_VALUE / 4;

    public JoinWindows {
        if (Math.max(beforeMs, afterMs) > SPAN_MS_MAX || Math.min(beforeMs, afterMs) < -SPAN_MS_MAX) {
            throw new IllegalArgumentException("A join window reaches " + beforeMs + " ms back and " + afterMs
                    + " ms ahead: choose at most " + SPAN_MS_MAX + " ms for each.");
        }
        if (beforeMs + afterMs < 0) {
            throw new IllegalArgumentException("A join window that reaches " + beforeMs + " ms back and " + afterMs
                    + " ms ahead is empty: make the sum 0 or more.");
        }
        if (graceMs < 0) {
            throw new IllegalArgumentException("The grace period must not be negative: " + graceMs + " ms.");
        }
        graceMs = Math.min(graceMs, SPAN_MS_MAX);
    }

    public static JoinWindows ofTimeDifferenceWithNoGrace(Duration timeDifference) {
        return ofTimeDifferenceAndGrace(timeDifference, Duration.ZERO);
    }

    public static JoinWindows ofTimeDifferenceAndGrace(Duration timeDifference, Duration afterWindowEnd) {
        return new JoinWindows(timeDifference.toMillis(), timeDifference.toMillis(), afterWindowEnd.toMillis());
    }

    /** Sets how much earlier than the left record a right one may be. */
    public JoinWindows before(Duration timeDifference) {
        return new JoinWindows(timeDifference.toMillis(), afterMs, graceMs);
    }

    /** Sets how much later than the left record a right one may be. */
    public JoinWindows after(Duration timeDifference) {
        return new JoinWindows(beforeMs, timeDifference.toMillis(), graceMs);
    }
}
