package dev.millrace.rows.value;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A date and time as written in a file.
 *
 * @param zone null when the text has none
 * @param isCut whether the text has digits below nanoseconds
 */
public record WrittenTime(LocalDateTime local, @Nullable ZoneId zone, boolean isCut) {

    /**
     * ISO 8601 in the variants of ISO, PostgreSQL, MySQL, pandas and Excel: a blank instead of the T, a blank before the
     * offset, an offset without colon or minutes, a comma before the fraction, a date alone, or no separators. With slashes
     * the year comes first as well, as spreadsheets in East Asia write dates.
     */
    private static final Pattern ISO = Pattern.compile("([0-9]{4})(-?|/)([0-9]{2}|(?<=/)[0-9])\\2([0-9]{2}|(?<=/)[0-9])"
            + "(?:[Tt ]([0-9]{2})(?:(:?)([0-9]{2})(?:\\6([0-9]{2})(?:[.,]([0-9]+))?)?)"
            + "(?: ?([Zz]|UTC|GMT|[+-][0-9]{2}(?::?[0-9]{2})?))?)?");

    private static final int HOURS_OF_DAY = 24;

    public WrittenTime(LocalDateTime local, @Nullable ZoneId zone) {
        this(local, zone, false);
    }

    /**
     * Parses a time.
     *
     * @throws DateTimeException when it has another format
     */
    public static WrittenTime ofIso(String text) {
        // The regular expression takes longer than the rest of a row.
        Temporal common = UsualText.time(text);
        if (common instanceof LocalDateTime local) {
            return new WrittenTime(local, null);
        }
        if (common instanceof OffsetDateTime zoned) {
            return new WrittenTime(zoned.toLocalDateTime(), zoned.getOffset());
        }
        if (common instanceof LocalDate day) {
            return new WrittenTime(day.atStartOfDay(), null);
        }
        Matcher iso = ISO.matcher(text);
        if (!iso.matches()) {
            // Years beyond 9999, seconds in the offset, a zone's name in brackets.
            return of((text.contains(":") ? DateTimeFormatter.ISO_DATE_TIME : DateTimeFormatter.ISO_DATE).parse(text));
        }
        LocalDate date = LocalDate.of(number(iso, 1), number(iso, 3), number(iso, 4));
        int hour = number(iso, 5);
        int minute = number(iso, 7);
        int second = number(iso, 8);
        int nano = TimeText.nanos(iso.group(9));
        boolean endsDay = hour == HOURS_OF_DAY && minute == 0 && second == 0 && nano == 0;
        LocalDateTime local = endsDay
                ? date.plusDays(1).atStartOfDay()
                : LocalDateTime.of(date, LocalTime.of(hour, minute, second, nano));
        return new WrittenTime(local, offset(iso.group(10)), TimeText.isBelowNanos(iso.group(9)));
    }

    /**
     * Returns a parsed time. A date without a time means its first moment.
     *
     * @throws DateTimeException when it has no date, or only parts of a time of day
     */
    public static WrittenTime of(TemporalAccessor parsed) {
        LocalDate date = parsed.query(TemporalQueries.localDate());
        if (date == null) {
            throw new DateTimeException("no date");
        }
        LocalTime time = parsed.query(TemporalQueries.localTime());
        if (time == null && hasPartOfTime(parsed)) {
            throw new DateTimeException("an incomplete time of day");
        }
        // If there is an offset and a zone's name, the offset wins: it is unambiguous when clocks are set back.
        ZoneOffset offset = parsed.query(TemporalQueries.offset());
        return new WrittenTime(
                LocalDateTime.of(date, time == null ? LocalTime.MIDNIGHT : time),
                offset == null ? parsed.query(TemporalQueries.zone()) : offset);
    }

    private static boolean hasPartOfTime(TemporalAccessor parsed) {
        return parsed.isSupported(ChronoField.HOUR_OF_DAY)
                || parsed.isSupported(ChronoField.HOUR_OF_AMPM)
                || parsed.isSupported(ChronoField.MINUTE_OF_HOUR);
    }

    private static int number(Matcher iso, int group) {
        String digits = iso.group(group);
        return digits == null ? 0 : Integer.parseInt(digits);
    }

    private static @Nullable ZoneOffset offset(@Nullable String text) {
        if (text == null) {
            return null;
        }
        return Character.isLetter(text.charAt(0)) ? ZoneOffset.UTC : ZoneOffset.of(text);
    }
}
