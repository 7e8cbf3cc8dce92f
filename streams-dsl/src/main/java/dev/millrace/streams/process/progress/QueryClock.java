package dev.millrace.streams.process.progress;

import dev.millrace.streams.operator.CommittedLong;
import dev.millrace.streams.operator.Stepping;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/**
 * The two values of {@code now()} in one task: the exact time, and that of the job's last tick. They move only before a flush, so all operators
 * agree on them, and they never go back. They are committed with the offsets, where the end of a run and a verification can see them.
 */
public final class QueryClock {
    public static final long UNKNOWN = -1;

    /** A finite run ends when all its parts are at rest together. A new time each second could prevent that. */
    public static final long FINITE_PERIOD_MS = 60_000;

    static final char TAG = '@';
    private static final String NOW = "";
    private static final String TICK = "tick";
    private static final long PERIOD_MS = 1000;

    /** The times on which the tasks of a job agree. Each is {@link #UNKNOWN} if they differ in it, or have none. */
    public record Times(long nowMs, long tickMs) {
        public static final Times NONE = new Times(UNKNOWN, UNKNOWN);

        public static Times of(Collection<OffsetAndMetadata> committed) {
            return new Times(common(read(committed, NOW)), common(read(committed, TICK)));
        }

        private static long common(List<Long> timesMs) {
            return Set.copyOf(timesMs).size() == 1 ? timesMs.getFirst() : UNKNOWN;
        }
    }

    private final CommittedLong nowMs;
    private final CommittedLong tickMs;

    private long periodMs = PERIOD_MS;
    private long stepTimeMs;
    private long steppedAtMs;
    private long nextTickMs = UNKNOWN;

    public QueryClock(CommittedNumbers numbers, long wallClockMs) {
        this.nowMs = numbers.open(NOW, TAG, wallClockMs);
        this.tickMs = numbers.open(TICK, TAG, UNKNOWN);
    }

    /** Returns whether the tasks with these offsets read the time, and have yet to send results that are due at the given time of a start. */
    public static boolean isBehind(Collection<OffsetAndMetadata> committed, long startMs) {
        List<Long> timesMs = read(committed, NOW);
        return !timesMs.isEmpty()
                && (Collections.min(timesMs) < startMs
                        || read(committed, TICK).stream().anyMatch(ownMs -> ownMs < startMs)
                        || committed.stream().anyMatch(CaughtUpTimes::hasDeferredWork));
    }

    private static List<Long> read(Collection<OffsetAndMetadata> committed, String name) {
        return committed.stream()
                .map(offset -> CommittedNumbers.read(offset, name, TAG))
                .filter(ownMs -> ownMs >= 0)
                .toList();
    }

    public void setFiniteInput(boolean finite) {
        periodMs = finite ? FINITE_PERIOD_MS : PERIOD_MS;
    }

    public long nowMs() {
        return nowMs.get();
    }

    /** Returns the exact time in a task that gets no ticks, as in a test. */
    public long tickMs() {
        return tickMs.get() == UNKNOWN ? nowMs() : tickMs.get();
    }

    /** @param timeMs by the clock of the leader, which may differ from this task's */
    public void onStep(long timeMs, long wallClockMs) {
        stepTimeMs = timeMs;
        steppedAtMs = wallClockMs;
    }

    /** The first tick counts at once, or the first flush would rewrite the rows before it. */
    public void onTick(long timeMs) {
        nextTickMs = timeMs;
        if (tickMs.get() == UNKNOWN) {
            tickMs.set(timeMs);
        }
    }

    public boolean awaitsStep(long wallClockMs) {
        return Math.abs(wallClockMs - steppedAtMs) >= periodMs;
    }

    /** @param lastRecordMs when the task had its last record, or else when it started */
    public void beforeFlush(Stepping stepping, long wallClockMs, long lastRecordMs) {
        tickMs.set(Math.max(tickMs.get(), nextTickMs));
        nowMs.set(Math.max(nowMs(), stepTimeMs));
        if (stepping == Stepping.NONE && (lastRecordMs > nowMs() || wallClockMs - nowMs() >= periodMs)) {
            nowMs.set(Math.max(nowMs(), wallClockMs));
        }
    }
}
