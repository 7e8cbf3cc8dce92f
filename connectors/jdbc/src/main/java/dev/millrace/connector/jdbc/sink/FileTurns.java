package dev.millrace.connector.jdbc.sink;

import java.util.List;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Decides when a sink that writes to a database in a local file pauses, so that other programs can lock the file. Without pauses, steady traffic would keep the
 * file locked forever.
 *
 * <p>A turn is the time of writing between two pauses. It ends when the sink has caught up with its topics, or else after at most about half a minute. All
 * tasks of a process compute their turns from the same origin, so their pauses overlap.
 */
final class FileTurns {
    /** After a pause, the next turn begins at a multiple of this period, counted from {@link #originMs}. */
    private static final long PERIOD_MS = 2_000;

    private static final long PAUSE_MS_MIN = 500;
    private static final long TURN_MS_MAX = 30_000;

    /** The first turn is at least this long, so that a short copy ends without a pause. */
    private static final long FIRST_TURN_MS_MIN = 5_000;

    /** A turn with more records than this counts as a bulk load. Such a turn goes on after the sink has caught up, since a pause would delay the load. */
    private static final long TRAFFIC_RECORDS_MAX = 50_000;

    private final long originMs;
    private long startMs;
    private long writtenMs;
    private long records;
    private boolean isOver;

    /**
     * Begins the first turn. All times in this class are wall-clock times, since they are compared with the timestamps of records.
     *
     * @param originMs the time from which turns are counted, the same for all tasks
     */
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

    /** Returns how long the sink must pause before it writes the next batch: 0 during a turn. If the turn is over, this call also schedules the next turn. */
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
