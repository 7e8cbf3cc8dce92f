package dev.millrace.streams.record.mapping;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.value.Dates;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.Times;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;

/**
 * Prepares the times that only jobs read for the conversions of {@link Times}: those with a region, and numbers without a logical
 * type, which count days or milliseconds as in Connect's JSON.
 */
final class TimeValues {
    /** The years 0 to 9999. A larger count has a finer unit, which only a schema could name. */
    private static final long EPOCH_MS_MIN = -62_167_219_200_000L;

    private static final long EPOCH_MS_MAX = 253_402_300_799_999L;
    private static final long EPOCH_DAY_MIN = EPOCH_MS_MIN / Dates.DAY_MS;
    private static final long EPOCH_DAY_MAX = EPOCH_MS_MAX / Dates.DAY_MS;

    private TimeValues() {}

    static Object timestamp(Object value) throws ValueException {
        if (value instanceof Number) {
            return Instant.ofEpochMilli(epochMs(value));
        }
        if (value instanceof String text && (text.startsWith("+1000000000-") || text.startsWith("-1000000000-"))) {
            return Instant.parse(text); // The first and the last year are beyond the range of dates.
        }
        return hasRegion(value) ? toZoned(value).toOffsetDateTime() : value;
    }

    static Object date(Object value) throws ValueException {
        return value instanceof Number
                ? LocalDate.ofEpochDay(count(value, EPOCH_DAY_MIN, EPOCH_DAY_MAX))
                : timestamp(value);
    }

    static Object time(Object value) throws ValueException {
        return value instanceof Number
                ? LocalTime.MIDNIGHT.plus(count(value, 0, Dates.DAY_MS - 1), ChronoUnit.MILLIS)
                : value;
    }

    static ZonedDateTime toZoned(Object value) throws ValueException {
        return hasRegion(value)
                ? ZonedDateTime.parse(value.toString().strip())
                : Times.toTimestampWithZone(timestamp(value), ZoneOffset.UTC).toZonedDateTime();
    }

    private static boolean hasRegion(Object value) {
        return value instanceof String text && text.stripTrailing().endsWith("]");
    }

    /** Refuses the numbers that are dates too. As milliseconds, they are all within an hour of the start of 1970. */
    private static long epochMs(Object number) throws ValueException {
        long count = count(number, EPOCH_MS_MIN, EPOCH_MS_MAX);
        if (count != 0 && count >= EPOCH_DAY_MIN && count <= EPOCH_DAY_MAX) {
            throw new ValueException("may count days or milliseconds, and no schema names its unit");
        }
        return count;
    }

    private static long count(Object number, long min, long max) throws ValueException {
        long count = Numbers.toInt64(number);
        if (count < min || count > max) {
            throw new ValueException("is beyond the range of days or milliseconds, and no schema names its unit");
        }
        return count;
    }
}
