package dev.millrace.rows.connect;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The times of a mirror's comparisons.
 *
 * @param intervalMs null for the default
 */
public record MirrorSchedule(@Nullable Long intervalMs) {

    public static final long ONCE = -1;
    public static final long USUAL_PAUSE_MS = 30_000;
    private static final int PAUSE_PER_WORK = 10;

    public static MirrorSchedule of(Map<String, String> config) {
        String interval = config.get(Mirror.INTERVAL_MS);
        return new MirrorSchedule(interval == null ? null : Long.valueOf(interval.strip()));
    }

    public boolean follows() {
        return intervalMs == null || intervalMs != ONCE;
    }

    /** Returns the start of the next comparison. */
    public long nextStartMs(long startMs, long endMs) {
        if (intervalMs == null) {
            return endMs + Math.max(USUAL_PAUSE_MS, PAUSE_PER_WORK * (endMs - startMs));
        }
        return follows() ? endMs + Math.min(intervalMs, Long.MAX_VALUE - endMs) : Long.MAX_VALUE;
    }
}
