package dev.millrace.connector.jdbc.sink;

import java.util.List;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Decides when a sink pauses, so that other programs can lock its database's file, which steady traffic would never allow. The sink writes in turns. A turn ends
 * when the sink has caught up, or after half a minute of backlog. All tasks of a process follow one clock, so their pauses overlap.
 */
final class FileTurns {
    /** Turns begin at multiples of this time. */
    private static final long PERIOD_MS = 2_000;

    private static final long PAUSE_MS_MIN = 500;
    private static final long TURN_MS_MAX = 30_000;

    /** The first turn is at least this long, so that a short copy ends without a pause. */
    private static final long FIRST_TURN_MS_MIN = 5_000;

    /** A turn with more records than this is a bulk load. It does not end when the sink catches up, since a pause would only delay the load. */
    private static final long TRAFFIC_RECORDS_MAX = 50_000;

    private final long originMs;
    private long startMs;
    private long writtenMs;
    private long records;
    private boolean isOver;

    /** @param originMs the time from which turns are counted, the same for all tasks. Times are those of the wall clock, like records' timestamps */
    FileTurns(long originMs, long nowMs) {
        this.originMs = originMs;
        this.startMs = nowMs + FIRST_TURN_MS_MIN;
    }

    /** Notes a written batch that is not empty. The sink has caught up if the last record was produced during this turn. */
    void onWritten(List<SinkRecord> batch, long nowMs) {
        Long madeMs = batch.get(batch.size() - 1).timestamp();
        records += batch.size();
        writtenMs = nowMs;
        boolean hasCaughtUp = madeMs != null && madeMs >= startMs && madeMs <= nowMs;
        isOver = (hasCaughtUp && records <= TRAFFIC_RECORDS_MAX) || nowMs >= next(TURN_MS_MAX, startMs);
    }

    /** Returns the time to wait before the next batch, which may begin a turn. */
    long takePauseMs(long nowMs) {
        if (!isOver) {
            return 0;
        }
        isOver = false;
        records = 0;
        startMs = Math.max(nowMs, next(PERIOD_MS, Math.min(writtenMs, nowMs) + PAUSE_MS_MIN));
        return startMs - nowMs;
    }

    private long next(long periodMs, long afterMs) {
        return afterMs + periodMs - Math.floorMod(afterMs - originMs, periodMs);
    }
}
