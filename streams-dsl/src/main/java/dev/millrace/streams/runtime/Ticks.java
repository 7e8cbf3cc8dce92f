package dev.millrace.streams.runtime;

import dev.millrace.rows.position.Positions;
import dev.millrace.streams.process.progress.QueryClock;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides the time of a query's last tick: the latest start of any of its instances, or a later multiple of the interval. The instances tell each
 * other their starts in a note, so all come to the same time. Any thread.
 */
final class Ticks {
    private static final String NOTE = "start";

    private final long intervalMs;
    private final long ownStartMs;
    private final @Nullable Positions positions;
    private final BooleanSupplier isFinite;
    private long latestStartMs;
    private boolean hasPosted;

    /** The note that was shown when this instance last posted its start. */
    private Positions.@Nullable Note answered;

    /** @param positions null for an application without a host, whose instances agree only from the next multiple of the interval on */
    Ticks(long intervalMs, long ownStartMs, @Nullable Positions positions, BooleanSupplier isFinite) {
        this.intervalMs = intervalMs;
        this.ownStartMs = ownStartMs;
        this.positions = positions;
        this.isFinite = isFinite;
        this.latestStartMs = ownStartMs;
    }

    synchronized long lastTickMs(long nowMs) {
        if (positions != null) {
            exchangeStarts(positions, nowMs);
        }
        long periodMs = isFinite.getAsBoolean() ? Math.max(intervalMs, QueryClock.FINITE_PERIOD_MS) : intervalMs;
        return Math.max(latestStartMs, nowMs - nowMs % periodMs);
    }

    /** A start in the future does not count, since it may be left from a run on a wrong clock. */
    private void exchangeStarts(Positions shared, long nowMs) {
        Positions.Note note = shared.notes().get(NOTE);
        long shownMs = note == null ? 0 : Long.parseLong(note.text());
        if (shownMs <= nowMs) {
            latestStartMs = Math.max(latestStartMs, shownMs);
        }
        if (!hasPosted || (shownMs < ownStartMs && !Objects.equals(note, answered))) {
            shared.post(NOTE, Long.toString(latestStartMs));
            hasPosted = true;
            answered = note;
        }
    }
}
