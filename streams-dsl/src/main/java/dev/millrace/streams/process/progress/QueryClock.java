package dev.millrace.streams.process.progress;

import dev.millrace.streams.operator.CommittedLong;
import dev.millrace.streams.operator.Stepping;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/**
 * The value of {@code now()} in one task. It moves only before a flush, so all operators agree on it, and it never goes back. It is committed with
 * the offsets, where the end of a run can see it.
 */
public final class QueryClock {
    static final char TAG = '@';
    private static final long TICK_MS = 1000;

    /** A finite run ends when all its parts are at rest together. A tick each second could prevent that. */
    private static final long FINITE_TICK_MS = 60_000;

    private final CommittedLong nowMs;

    private long tickMs = TICK_MS;
    private long stepTimeMs;
    private long steppedAtMs;

    public QueryClock(CommittedNumbers numbers, long wallClockMs) {
        this.nowMs = numbers.open("", TAG, wallClockMs);
    }

    /** Returns whether the tasks with these offsets read the time, and have yet to send results that are due at the given time. */
    public static boolean isBehind(Collection<OffsetAndMetadata> committed, long timeMs) {
        List<Long> timesMs = committed.stream()
                .map(offset -> CommittedNumbers.read(offset, "", TAG))
                .filter(ownMs -> ownMs >= 0)
                .toList();
        return !timesMs.isEmpty()
                && (Collections.min(timesMs) < timeMs || committed.stream().anyMatch(CaughtUpTimes::hasDeferredWork));
    }

    public void setFiniteInput(boolean finite) {
        tickMs = finite ? FINITE_TICK_MS : TICK_MS;
    }

    public long nowMs() {
        return nowMs.get();
    }

    /** @param timeMs by the clock of the leader, which may differ from this task's */
    public void onStep(long timeMs, long wallClockMs) {
        stepTimeMs = timeMs;
        steppedAtMs = wallClockMs;
    }

    public boolean awaitsStep(long wallClockMs) {
        return Math.abs(wallClockMs - steppedAtMs) >= tickMs;
    }

    /** @param lastRecordMs when the task had its last record, or else when it started */
    public void beforeFlush(Stepping stepping, long wallClockMs, long lastRecordMs) {
        if (stepping != Stepping.NONE) {
            nowMs.set(Math.max(nowMs(), stepTimeMs));
        } else if (lastRecordMs > nowMs() || wallClockMs - nowMs() >= tickMs) {
            nowMs.set(Math.max(nowMs(), wallClockMs));
        }
    }
}
