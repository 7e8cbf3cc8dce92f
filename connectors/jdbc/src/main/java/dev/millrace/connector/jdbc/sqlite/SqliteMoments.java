package dev.millrace.connector.jdbc.sqlite;

import dev.millrace.connector.jdbc.dialect.LooseValues;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.time.temporal.Temporal;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Reads the moments of SQLite: text, a Julian day, seconds or milliseconds since 1970, or digits such as 20240301 and 20240301101500. */
final class SqliteMoments {

    /** As seconds this is the year 5138, as milliseconds 1973. */
    private static final long SECONDS_MAX = 100_000_000_000L;

    /** The first and the last moment of SQLite's date functions. */
    private static final double MILLIS_MIN = -210_866_760_000_000.0;

    private static final double MILLIS_MAX = 253_402_300_799_999.0;
    private static final double JULIAN_DAY_MAX = 5_373_484.5;
    private static final double JULIAN_DAY_OF_1970 = 2_440_587.5;

    /** Days as digits. As seconds they are within August 1970; with a time and as milliseconds, after the year 2500. */
    private static final long DAY_MIN = 1900_01_01;

    private static final long DAY_MAX = 2099_12_31;
    private static final long TIMES_PER_DAY = 1_00_00_00;
    private static final DateTimeFormatter DIGITS =
            DateTimeFormatter.ofPattern("uuuuMMddHHmmss", Locale.ROOT).withResolverStyle(ResolverStyle.STRICT);

    private SqliteMoments() {}

    static Object dated(Object value, Kind kind) {
        Object moment = value instanceof Number number ? timestamp(number) : LooseValues.dated(value.toString());
        return kind == Kind.TIMESTAMP && moment instanceof LocalDate date ? date.atStartOfDay() : moment;
    }

    /** Returns the date or local time that a number spells, or null. */
    private static @Nullable Temporal spelled(long number) {
        boolean isDay = number <= DAY_MAX;
        long day = isDay ? number : number / TIMES_PER_DAY;
        if (day < DAY_MIN || day > DAY_MAX) {
            return null;
        }
        try {
            LocalDateTime time = LocalDateTime.parse(Long.toString(isDay ? number * TIMES_PER_DAY : number), DIGITS);
            return isDay ? time.toLocalDate() : time;
        } catch (DateTimeParseException e) {
            return null;
        }
    }

    /** Returns a number unchanged if SQLite has no date for it. */
    private static Object timestamp(Number number) {
        Temporal spelled = number instanceof Long whole ? spelled(whole) : null;
        if (spelled != null) {
            return spelled;
        }
        double value = number.doubleValue();
        if (number instanceof Double && value >= 0 && value < JULIAN_DAY_MAX) {
            long millis = Math.round((value - JULIAN_DAY_OF_1970) * TimeUnit.DAYS.toMillis(1));
            return Instant.ofEpochMilli(millis).atOffset(ZoneOffset.UTC);
        }
        if (value < MILLIS_MIN || value > MILLIS_MAX || !(LooseValues.decimal(number) instanceof BigDecimal count)) {
            return number;
        }
        BigDecimal seconds = Math.abs(value) > (double) SECONDS_MAX ? count.movePointLeft(3) : count;
        long nanos = seconds.remainder(BigDecimal.ONE).movePointRight(9).longValue();
        return Instant.ofEpochSecond(seconds.longValue(), nanos).atOffset(ZoneOffset.UTC);
    }

    /** Returns SQL that reads them in the same way. */
    static String sortable(String expression) {
        String day = "printf('%d-%02d-%02d', @ / 10000, @ / 100 % 100, @ % 100)";
        String time = "printf(' %02d:%02d:%02d', @ / 10000 % 100, @ / 100 % 100, @ % 100)";
        String dayOfTime = "(@ / " + TIMES_PER_DAY + ")";
        String isDay = " BETWEEN " + DAY_MIN + " AND " + DAY_MAX + " AND typeof(@) = 'integer'";
        return ("strftime('%Y-%m-%d %H:%M:%f', CASE WHEN @" + isDay + " THEN " + day
                        + " WHEN abs(@) <= " + SECONDS_MAX + " THEN @"
                        + " WHEN " + dayOfTime + isDay + " THEN " + day.replace("@", dayOfTime) + " || " + time
                        + " ELSE @ / 1000.0 END, 'auto')")
                .replace("@", expression);
    }
}
