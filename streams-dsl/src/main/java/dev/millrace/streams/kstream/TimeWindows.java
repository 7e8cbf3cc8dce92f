package dev.millrace.streams.kstream;

import java.time.Duration;

/**
 * Windows of a fixed size, aligned to the epoch: tumbling, or hopping if they advance by less than their size. A window
 * closes when the highest event time has passed its end by the grace period; later records for it are late.
 *
 * @param graceMs {@link #UNLIMITED_GRACE} in milliseconds for windows that never close
 */
public record TimeWindows(long sizeMs, long advanceMs, long graceMs) implements Windows {

    /** No record closes a window, for input in any order. The store keeps all windows, and final results come at the end of the input. */
    public static final Duration UNLIMITED_GRACE = Duration.ofMillis(Long.MAX_VALUE);

    public TimeWindows {
        if (sizeMs < 1) {
            throw new IllegalArgumentException("A window must be at least 1 ms long, not " + sizeMs + " ms.");
        }
        if (advanceMs < 1 || advanceMs > sizeMs) {
            throw new IllegalArgumentException(
                    "Windows of " + sizeMs + " ms can advance by 1 ms up to their size, not by " + advanceMs + " ms.");
        }
        WindowLengths.check("grace period", graceMs);
    }

    public static TimeWindows ofSizeWithNoGrace(Duration size) {
        return ofSizeAndGrace(size, Duration.ZERO);
    }

    public static TimeWindows ofSizeAndGrace(Duration size, Duration afterWindowEnd) {
        return new TimeWindows(size.toMillis(), size.toMillis(), afterWindowEnd.toMillis());
    }

    /** Returns hopping windows. A record belongs to each window that covers it. */
    public TimeWindows advanceBy(Duration advance) {
        return new TimeWindows(sizeMs, advance.toMillis(), graceMs);
    }

    /** Returns whether windows never close. */
    public boolean unlimited() {
        return graceMs == Long.MAX_VALUE;
    }

    @Override
    public long earliestStart(long timestampMs) {
        return Math.max(0, timestampMs - sizeMs + advanceMs) / advanceMs * advanceMs;
    }

    @Override
    public long latestStart(long timestampMs) {
        return timestampMs / advanceMs * advanceMs;
    }

    @Override
    public long nextStart(long startMs) {
        return Math.min(startMs, Long.MAX_VALUE - advanceMs) + advanceMs;
    }

    @Override
    public long endOf(long startMs) {
        return Math.min(startMs, Long.MAX_VALUE - sizeMs) + sizeMs;
    }

    /** Returns the latest end of a closed window, given the highest event time. */
    public long closeTime(long streamTimeMs) {
        return streamTimeMs - graceMs;
    }
}
