package dev.millrace.connector.jdbc.sql;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;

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

    /** Starts a text with a date. The year has no sign. */
    public static StringBuilder date(int year, LocalDate date) {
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
    public static StringBuilder appendTime(StringBuilder text, LocalTime time) {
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
