package dev.millrace.connector.jdbc.source.mirror;

import dev.millrace.connector.jdbc.source.log.ChangeLog;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Knows up to which time a log has been read. A mark is the log's end at some moment: once it is passed, all changes from before that moment are
 * read, and a heartbeat says so. Marks are set once a second, and at once for a wait for the targets. Log's thread only.
 */
final class LogMarks {

    private static final long INTERVAL_MS = 1_000;

    /** A wait usually follows a write. So after its first wait, a mirror polls the log for a quarter of its idle time: 25 ms after 100 ms. */
    private static final int IDLE_PER_LOOK = 4;

    private final ChangeLog log;
    private final MirrorStatus status;
    private final LongSupplier waits;
    private final InstantSource clock;

    private BooleanSupplier mark = () -> false;
    private long markMs;

    /** The start of the last wait, and the time at which that was last looked up. */
    private long lastWaitMs = Long.MIN_VALUE;

    private long lookedForWaitMs;

    /** The source's time in the last heartbeat, and the time at which that was sent. */
    private long heartbeatMs;

    private long heartbeatAtMs;

    /** @param waits returns the start of the last wait; {@link Long#MIN_VALUE} without any */
    LogMarks(ChangeLog log, MirrorStatus status, LongSupplier waits, InstantSource clock) {
        this.log = log;
        this.status = status;
        this.waits = waits;
        this.clock = clock;
    }

    void set() throws SQLException {
        markMs = clock.millis();
        status.readUntilMs = Math.min(status.readUntilMs, markMs);
        mark = log.mark();
    }

    boolean isPassed() {
        return mark.getAsBoolean();
    }

    /** Returns the time at which the mark was set. */
    long timeMs() {
        return markMs;
    }

    /** Sets the next mark if it is due. A mark that took long to reach tells nothing of the transactions since, so the next one follows at once. */
    void onPassed() throws SQLException {
        status.readUntilMs = Math.max(status.readUntilMs, markMs);
        if (clock.millis() - markMs >= INTERVAL_MS || lastWaitMs >= markMs) {
            set();
        } else {
            status.readUntilMs = Long.MAX_VALUE;
        }
    }

    /** Returns whether a wait needs a new mark now, or the heartbeat of a mark that has been passed. */
    boolean canServeWait(long nowMs) {
        if (nowMs != lookedForWaitMs) {
            lookedForWaitMs = nowMs;
            lastWaitMs = waits.getAsLong();
        }
        return lastWaitMs >= heartbeatMs && nowMs > lastWaitMs && isPassed();
    }

    /** Returns for how long to poll the log, so that the next wait is noticed in time. */
    long pollMs(long usualMs, long lastEventMs, long nowMs) {
        return lastWaitMs == Long.MIN_VALUE
                ? usualMs
                : Math.clamp((nowMs - Math.max(lastEventMs, lastWaitMs)) / IDLE_PER_LOOK, 1, usualMs);
    }

    /** Returns whether a backlog has kept the mark away for so long that a heartbeat with an estimated time is due. */
    boolean isEstimateDue() {
        return clock.millis() - heartbeatAtMs >= INTERVAL_MS;
    }

    boolean isAfterLastHeartbeat(long readUntilMs) {
        return readUntilMs > heartbeatMs;
    }

    void onHeartbeat(long readUntilMs) {
        heartbeatMs = readUntilMs;
        heartbeatAtMs = clock.millis();
    }
}
