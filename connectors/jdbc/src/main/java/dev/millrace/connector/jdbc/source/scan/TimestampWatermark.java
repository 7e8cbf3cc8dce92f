package dev.millrace.connector.jdbc.source.scan;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/** Ends a round before the present of the database's clock, less a delay. */
public final class TimestampWatermark implements Watermark {

    /** More than clocks differ, and less than time zones do. */
    private static final Duration FUTURE = Duration.ofMinutes(10);

    private final Term name;
    private final SortedRows rows;
    private final TimestampColumn column;
    private final InstantSource databaseClock;
    private final long delayMs;
    private Instant futureCheckAt;

    /** @param waitsForFuture whether the scan goes on, so that a warning should name rows that it will wait for long */
    public TimestampWatermark(
            Term name,
            SortedRows rows,
            TimestampColumn column,
            InstantSource databaseClock,
            long delayMs,
            boolean waitsForFuture) {
        this.futureCheckAt = waitsForFuture ? Instant.MIN : Instant.MAX;
        this.name = name;
        this.rows = rows;
        this.column = column;
        this.databaseClock = databaseClock;
        this.delayMs = delayMs;
    }

    @Override
    public @Nullable Range rangeAfter(Key position) {
        Instant now = databaseClock.instant();
        if (now.isAfter(futureCheckAt)) {
            futureCheckAt = now.plus(FUTURE);
            if (rows.lastKey(Range.from(Key.of(column.valueAt(futureCheckAt)))) != null) {
                futureCheckAt = Instant.MAX;
                Code.LEFT_OUT.warn(
                        "Rows of {} have timestamps in the future and are not read until then; set {db.timezone} to the zone in which they are written",
                        name);
            }
        }
        Range range = new Range(position, Key.of(column.lowestValueFrom(now.minusMillis(delayMs))), false);
        return rows.lastKey(range) == null ? null : range;
    }
}
