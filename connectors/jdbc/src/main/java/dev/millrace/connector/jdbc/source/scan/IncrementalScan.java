package dev.millrace.connector.jdbc.source.scan;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import java.time.InstantSource;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads new and changed rows in the order of their keys, and misses none when transactions commit in another order. A round:
 *
 * <ol>
 *   <li>takes the {@link Watermark}, below which only transactions that are open already can write;
 *   <li>waits for those at a {@link TransactionBarrier}, and meanwhile reads numbers that have no gap;
 *   <li>reads up to the watermark.
 * </ol>
 *
 * No row can appear behind the position, so one key is all that a restart needs.
 */
public final class IncrementalScan implements Scan {

    private static final long PAUSE_MS_MIN = 10;
    private static final long PAUSE_MS_MAX = 1_000;
    private static final long WARNING_MS = 30_000;

    private record Round(Range range, TransactionBarrier barrier) {}

    private final Term name;
    private final Cursor cursor;
    private final Watermark watermark;
    private final Supplier<TransactionBarrier> barriers;
    private final long intervalMs;
    private final InstantSource clock;

    private @Nullable Round round;
    private boolean caughtUp;
    private long dueAtMs;
    private long progressAtMs;
    private @Nullable String warnedCause;

    public IncrementalScan(
            Term name,
            Cursor cursor,
            Watermark watermark,
            Supplier<TransactionBarrier> barriers,
            long intervalMs,
            InstantSource clock) {
        this.name = name;
        this.cursor = cursor;
        this.watermark = watermark;
        this.barriers = barriers;
        this.intervalMs = intervalMs;
        this.clock = clock;
    }

    @Override
    public long dueAtMs() {
        return dueAtMs;
    }

    @Override
    public boolean isCaughtUp() {
        return caughtUp;
    }

    @Override
    public void step() {
        if (round == null) {
            beginRound();
            return;
        }
        switch (read(round)) {
            case MORE -> progressAtMs = clock.millis();
            case BLOCKED -> pause(round.barrier());
            case END -> endRound();
        }
    }

    private void beginRound() {
        Range range = watermark.rangeAfter(cursor.position().key());
        if (range == null) {
            endRound();
            return;
        }
        round = new Round(range, barriers.get());
        caughtUp = false;
        progressAtMs = clock.millis();
    }

    private Cursor.Progress read(Round current) {
        Key position = cursor.position().key();
        Range rest = new Range(position, current.range().end(), current.range().includesEnd());
        if (current.barrier().tryPass()) {
            return cursor.readSettled(rest);
        }
        return position.isBelow(rest.end()) ? cursor.readConsecutive(rest) : Cursor.Progress.BLOCKED;
    }

    private void pause(TransactionBarrier barrier) {
        long nowMs = clock.millis();
        long waitedMs = nowMs - progressAtMs;
        dueAtMs = nowMs + Math.max(PAUSE_MS_MIN, Math.min(waitedMs / 2, PAUSE_MS_MAX));
        String cause = barrier.cause();
        if (waitedMs >= WARNING_MS && cause != null && !cause.equals(warnedCause)) {
            warnedCause = cause;
            Code.LEFT_OUT.warn(
                    "New rows of {} are held back by {}; end that transaction if it is forgotten", name, cause);
        }
    }

    private void endRound() {
        round = null;
        caughtUp = true;
        dueAtMs = Scan.nextRoundAtMs(clock.millis(), intervalMs);
    }
}
