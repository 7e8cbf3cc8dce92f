package dev.millrace.rows.value;

import dev.millrace.rows.ValueException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.Temporal;
import java.util.Date;
import java.util.List;

/**
 * Converts the values of {@code java.time} and {@linkplain TimeText their text} to a type of time, or throws when that
 * would change them. The zone that each method takes is the zone of times that have none.
 */
public final class Times {

    /** PostgreSQL's date and timestamp after all others, which {@code java.time} does not have. */
    public static final String INFINITY = "infinity";

    public static final String NEGATIVE_INFINITY = "-infinity";

    private static final int NANO_DIGITS = 9;

    private Times() {}

    public static boolean isInfinite(Object value) {
        return value instanceof String text
                && (text.equalsIgnoreCase(INFINITY) || text.equalsIgnoreCase(NEGATIVE_INFINITY));
    }

    /** Takes a date, or a timestamp at midnight: by its own offset if it has one. */
    public static LocalDate toDate(Object value, ZoneId zone) throws ValueException {
        Temporal time = temporal(value, "date as 2024-03-01");
        if (time instanceof LocalDate date) {
            return date;
        }
        LocalDateTime local =
                time instanceof OffsetDateTime zoned ? zoned.toLocalDateTime() : toLocalTimestamp(time, zone);
        if (!local.toLocalTime().equals(LocalTime.MIDNIGHT)) {
            throw new ValueException("has a time of day, which a date can't hold");
        }
        return local.toLocalDate();
    }

    /** Takes a time of day; with an offset only if the zone has a fixed one. */
    public static LocalTime toTime(Object value, ZoneId zone) throws ValueException {
        Temporal time = temporal(value, "time of day as 10:15:30");
        if (time instanceof LocalTime local) {
            return local;
        }
        return toTimeWithZone(time, zone).withOffsetSameInstant(fixed(zone)).toLocalTime();
    }

    /** Takes a time of day; without an offset only if the zone has a fixed one. */
    public static OffsetTime toTimeWithZone(Object value, ZoneId zone) throws ValueException {
        Temporal time = temporal(value, "time of day as 10:15:30+01:00");
        if (time instanceof OffsetTime zoned) {
            return zoned;
        }
        if (time instanceof LocalTime local) {
            return local.atOffset(fixed(zone));
        }
        throw new ValueException("has a date, which a time of day can't hold");
    }

    /** Takes a date or a timestamp, and returns what the zone's clocks show. Two moments an hour apart can show the same. */
    public static LocalDateTime toLocalTimestamp(Object value, ZoneId zone) throws ValueException {
        Temporal time = temporal(value, "timestamp as 2024-03-01 10:15:30");
        if (time instanceof LocalDateTime local) {
            return local;
        }
        if (time instanceof LocalDate date) {
            return date.atStartOfDay();
        }
        try {
            return LocalDateTime.ofInstant(toInstant(time, zone), zone);
        } catch (DateTimeException e) {
            throw new ValueException("is beyond the range of dates");
        }
    }

    /** Takes a date or a timestamp. A time that the zone's clocks show twice is the earlier one. */
    public static Instant toInstant(Object value, ZoneId zone) throws ValueException {
        Temporal time = temporal(value, "timestamp as 2024-03-01T10:15:30Z");
        if (time instanceof Instant instant) {
            return instant;
        }
        if (time instanceof OffsetDateTime zoned) {
            return zoned.toInstant();
        }
        if (time instanceof LocalDateTime local) {
            return atZone(local, zone).toInstant();
        }
        if (time instanceof LocalDate date) {
            return date.atStartOfDay(zone).toInstant();
        }
        throw new ValueException("is a time of day without a date");
    }

    /** Takes a date or a timestamp, and keeps its offset if it has one. */
    public static OffsetDateTime toTimestampWithZone(Object value, ZoneId zone) throws ValueException {
        Temporal time = temporal(value, "timestamp as 2024-03-01T10:15:30+01:00");
        try {
            return time instanceof OffsetDateTime zoned ? zoned : OffsetDateTime.ofInstant(toInstant(time, zone), zone);
        } catch (DateTimeException e) {
            throw new ValueException("is beyond the range of dates");
        }
    }

    /** Takes a duration or its ISO 8601 text. */
    public static Duration toDuration(Object value) throws ValueException {
        if (value instanceof Duration duration) {
            return duration;
        }
        try {
            return Duration.parse(value.toString().strip());
        } catch (DateTimeException e) {
            throw new ValueException("is no duration as PT2H30M");
        }
    }

    /** Throws when the nanoseconds of a time need more digits after the second. */
    public static void requireFractionDigits(int nanos, int digits) throws ValueException {
        if (fractionDigits(nanos) > digits) {
            throw new ValueException(
                    digits == 0
                            ? "has a fraction of a second"
                            : "has more than " + digits + " digits after the second");
        }
    }

    /** Returns the digits after the second that these nanoseconds need. */
    public static int fractionDigits(int nanos) {
        if (nanos == 0) {
            return 0;
        }
        int digits = NANO_DIGITS;
        for (int rest = nanos; rest % 10 == 0; rest /= 10) {
            digits--;
        }
        return digits;
    }

    static OffsetDateTime atZone(LocalDateTime local, ZoneId zone) throws ValueException {
        if (zone instanceof ZoneOffset offset) {
            return local.atOffset(offset);
        }
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(local);
        if (offsets.isEmpty()) {
            throw new ValueException("is a time that the clocks of " + zone + " skip");
        }
        return local.atOffset(offsets.get(0));
    }

    private static ZoneOffset fixed(ZoneId zone) throws ValueException {
        if (zone.normalized() instanceof ZoneOffset offset) {
            return offset;
        }
        throw new ValueException("has no date, which the offset of " + zone + " depends on");
    }

    @SuppressWarnings("JavaUtilDate") // Connect's type for times. Its SQL subclasses refuse toInstant.
    private static Temporal temporal(Object value, String wanted) throws ValueException {
        if (value instanceof Temporal time) {
            return time;
        }
        if (value instanceof Date date) {
            return Instant.ofEpochMilli(date.getTime());
        }
        Temporal time = value instanceof String text ? TimeText.parse(text) : null;
        if (time == null) {
            throw new ValueException("is no " + wanted);
        }
        return time;
    }
}
