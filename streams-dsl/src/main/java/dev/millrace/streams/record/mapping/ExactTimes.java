package dev.millrace.streams.record.mapping;

import dev.millrace.streams.record.UnfitValueException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;

/**
 * Converts times and their text to a type of time, or fails if that would change them. A time without a zone is in UTC. A
 * number without a logical type counts days or milliseconds, as in Connect's JSON.
 */
final class ExactTimes {

    private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder()
            .parseCaseInsensitive()
            .append(DateTimeFormatter.ISO_LOCAL_TIME)
            .parseLenient()
            .optionalStart()
            .appendOffset("+HH", "Z") // Lenient: also minutes and seconds, with or without colons.
            .toFormatter(Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT);

    /** The years 0 to 9999. A larger count has a finer unit, which only a schema could name. */
    private static final long EPOCH_MS_MIN = -62_167_219_200_000L;

    private static final long EPOCH_MS_MAX = 253_402_300_799_999L;
    private static final long DAY_MS = 86_400_000;
    private static final long EPOCH_DAY_MIN = EPOCH_MS_MIN / DAY_MS;
    private static final long EPOCH_DAY_MAX = EPOCH_MS_MAX / DAY_MS;

    private ExactTimes() {}

    static Instant toInstant(Object value) {
        if (value instanceof String text
                && text.endsWith("Z")
                && (text.startsWith("+1000000000-") || text.startsWith("-1000000000-"))) {
            return Instant.parse(text); // The first and the last year are beyond the range of dates.
        }
        return toOffsetDateTime(value).toInstant();
    }

    static OffsetDateTime toOffsetDateTime(Object value) {
        Object time = value instanceof String text ? parse(text) : value;
        if (time instanceof OffsetDateTime withOffset) {
            return withOffset;
        } else if (time instanceof Instant instant) {
            return instant.atOffset(ZoneOffset.UTC);
        } else if (time instanceof LocalDateTime local) {
            return local.atOffset(ZoneOffset.UTC);
        } else if (time instanceof LocalDate date) {
            return date.atStartOfDay().atOffset(ZoneOffset.UTC);
        } else if (time instanceof ZonedDateTime zoned) {
            return zoned.toOffsetDateTime();
        } else if (time instanceof Number) {
            return Instant.ofEpochMilli(epochMs(time)).atOffset(ZoneOffset.UTC);
        }
        throw Conversions.mismatch(time, "timestamp");
    }

    static ZonedDateTime toZonedDateTime(Object value) {
        Object time = value instanceof String text ? parse(text) : value;
        return time instanceof ZonedDateTime zoned
                ? zoned
                : toOffsetDateTime(time).toZonedDateTime();
    }

    static LocalDateTime toLocalDateTime(Object value) {
        return toOffsetDateTime(value).withOffsetSameInstant(ZoneOffset.UTC).toLocalDateTime();
    }

    static LocalDate toLocalDate(Object value) {
        if (value instanceof Number) {
            return LocalDate.ofEpochDay(count(value, EPOCH_DAY_MIN, EPOCH_DAY_MAX));
        }
        OffsetDateTime time = toOffsetDateTime(value);
        if (!time.toLocalTime().equals(LocalTime.MIDNIGHT)) {
            throw new UnfitValueException("the value has a time of day, which a LocalDate can't hold: use Instant");
        }
        return time.toLocalDate();
    }

    static OffsetTime toOffsetTime(Object value) {
        Object time = value instanceof String text ? parse(text) : value;
        if (time instanceof OffsetTime withOffset) {
            return withOffset;
        } else if (time instanceof LocalTime local) {
            return local.atOffset(ZoneOffset.UTC);
        } else if (time instanceof Number) {
            return LocalTime.MIDNIGHT
                    .plus(count(time, 0, DAY_MS - 1), ChronoUnit.MILLIS)
                    .atOffset(ZoneOffset.UTC);
        }
        throw Conversions.mismatch(time, "time of day");
    }

    static LocalTime toLocalTime(Object value) {
        return toOffsetTime(value).withOffsetSameInstant(ZoneOffset.UTC).toLocalTime();
    }

    static Duration toDuration(Object value) {
        if (value instanceof String text) {
            return Duration.parse(text.strip());
        }
        throw Conversions.mismatch(value, "duration with a unit");
    }

    /** Parses ISO 8601, also with a blank for the T. */
    private static Object parse(String given) {
        String text = given.strip();
        if (UsualTimestamp.matches(text)) {
            return UsualTimestamp.parse(text);
        }
        int colon = text.indexOf(':');
        if (colon < 0) {
            return LocalDate.parse(text);
        } else if (text.endsWith("]")) {
            return ZonedDateTime.parse(text);
        }
        int hour = Math.max(0, colon - 2);
        TemporalAccessor time = TIME.parseBest(text.substring(hour), OffsetTime::from, LocalTime::from);
        if (hour == 0) {
            return time;
        } else if ("Tt ".indexOf(text.charAt(hour - 1)) < 0) {
            throw new DateTimeException("No T between date and time");
        }
        LocalDate date = LocalDate.parse(text.substring(0, hour - 1));
        return time instanceof OffsetTime withOffset ? date.atTime(withOffset) : date.atTime((LocalTime) time);
    }

    /** Refuses the numbers that are dates too. As milliseconds, they are all within an hour of the start of 1970. */
    private static long epochMs(Object number) {
        long count = count(number, EPOCH_MS_MIN, EPOCH_MS_MAX);
        if (count != 0 && count >= EPOCH_DAY_MIN && count <= EPOCH_DAY_MAX) {
            throw new UnfitValueException("the number may count days or milliseconds, and no schema names its unit: "
                    + "write the topic with a schema, or read a LocalDate or a long");
        }
        return count;
    }

    private static long count(Object number, long min, long max) {
        long count = ExactNumbers.toWhole(number, Long.MIN_VALUE, Long.MAX_VALUE);
        if (count < min || count > max) {
            throw new UnfitValueException(
                    "the number is beyond the range of days or milliseconds, and no schema names its unit: "
                            + "write the topic with a schema, or read a long");
        }
        return count;
    }
}
