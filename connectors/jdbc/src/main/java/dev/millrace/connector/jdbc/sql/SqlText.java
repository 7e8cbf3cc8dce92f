package dev.millrace.connector.jdbc.sql;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HexFormat;

/** Writes and checks text for databases. */
public final class SqlText {

    private static final int YEAR_MAX = 9999;

    private SqlText() {}

    /** Writes a timestamp as standard SQL does. A {@code DateTimeFormatter} takes several times as long. */
    public static String of(LocalDateTime time) {
        LocalDate date = time.toLocalDate();
        StringBuilder text = date.getYear() >= 0 && date.getYear() <= YEAR_MAX
                ? date(date.getYear(), date)
                : new StringBuilder(date.toString());
        return appendTime(text, time.toLocalTime()).toString();
    }

    /** Writes one of the driver's values, with moments in UTC and years with their era. Hashes of these texts are stored. */
    public static String canonical(Object value) {
        if (value instanceof LocalDateTime time) {
            return timestamp(time);
        }
        if (value instanceof OffsetDateTime time) {
            return timestamp(time);
        }
        if (value instanceof LocalDate date) {
            return withEra(ofEra(date), date);
        }
        return value instanceof byte[] bytes ? "\\x" + HexFormat.of().formatHex(bytes) : value.toString();
    }

    private static String timestamp(LocalDateTime time) {
        return withEra(appendTime(ofEra(time.toLocalDate()), time.toLocalTime()), time.toLocalDate());
    }

    private static String timestamp(OffsetDateTime time) {
        OffsetDateTime utc = time.withOffsetSameInstant(ZoneOffset.UTC);
        return withEra(appendTime(ofEra(utc.toLocalDate()), utc.toLocalTime()).append("+00"), utc.toLocalDate());
    }

    private static StringBuilder ofEra(LocalDate date) {
        return date(date.getYear() > 0 ? date.getYear() : 1 - date.getYear(), date);
    }

    private static String withEra(StringBuilder text, LocalDate date) {
        return (date.getYear() > 0 ? text : text.append(" BC")).toString();
    }

    /** Starts a text with a date. The year has no sign. */
    private static StringBuilder date(int year, LocalDate date) {
        StringBuilder text = new StringBuilder(32);
        if (year > YEAR_MAX) {
            text.append(year / (YEAR_MAX + 1));
        }
        appendPair(text, year / 100 % 100);
        appendPair(text, year % 100);
        appendPair(text.append('-'), date.getMonthValue());
        appendPair(text.append('-'), date.getDayOfMonth());
        return text;
    }

    /** Appends a time of day to a date, with as many digits after the second as it needs. */
    private static StringBuilder appendTime(StringBuilder text, LocalTime time) {
        appendPair(text.append(' '), time.getHour());
        appendPair(text.append(':'), time.getMinute());
        appendPair(text.append(':'), time.getSecond());
        if (time.getNano() > 0) {
            text.append('.');
        }
        for (int rest = time.getNano(), unit = 100_000_000; rest > 0; rest %= unit, unit /= 10) {
            text.append((char) ('0' + rest / unit));
        }
        return text;
    }

    private static void appendPair(StringBuilder text, int number) {
        text.append((char) ('0' + number / 10)).append((char) ('0' + number % 10));
    }
}
