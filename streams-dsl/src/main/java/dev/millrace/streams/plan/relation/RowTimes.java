package dev.millrace.streams.plan.relation;

import dev.millrace.streams.kstream.TimestampExtractor;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/** Converts the timestamps of rows. A {@code LocalDateTime} counts as UTC. */
public final class RowTimes {

    /** Leaves room to add the lengths of windows. */
    private static final long SECONDS_MAX = 1L << 50;

    /** The time of rows in a query without event times. Its results don't depend on the order between its inputs. */
    public static final TimestampExtractor WRITE_TIME = (record, reachedMs) -> Math.max(0, record.timestamp());

    private RowTimes() {}

    public static Instant toInstant(Object time) {
        return time instanceof LocalDateTime local ? local.toInstant(ZoneOffset.UTC) : (Instant) time;
    }

    /** Returns a moment in the class of another timestamp. */
    public static Object like(Object time, Instant moment) {
        return time instanceof LocalDateTime ? LocalDateTime.ofInstant(moment, ZoneOffset.UTC) : moment;
    }

    public static boolean isFinite(Object time) {
        return Math.abs(toInstant(time).getEpochSecond()) < SECONDS_MAX;
    }

    /** Rounds down. An infinite time is beyond all others. */
    public static long toMillis(Object time) {
        Instant moment = toInstant(time);
        return isFinite(moment) ? moment.toEpochMilli() : Long.signum(moment.getEpochSecond()) * SECONDS_MAX * 1000;
    }
}
