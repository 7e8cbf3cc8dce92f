package dev.millrace.rows.value;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.ZoneOffset;
import java.time.temporal.Temporal;
import org.jspecify.annotations.Nullable;

/**
 * Reads numbers and times in the forms that programs write, in one pass over their ASCII bytes. The general parsers take many times as
 * long. Each method returns null for any other text, which the caller gives to such a parser.
 */
public final class UsualText {

    /** Stands for a text that is no usual number. */
    public static final long NONE = Long.MIN_VALUE;

    /** A long holds each number with this many digits. */
    private static final int NUMBER_LENGTH_MAX = 18;

    private static final int DATE_LENGTH = "2024-03-01".length();
    private static final int SECONDS_LENGTH = "2024-03-01 10:15:30".length();
    private static final int TIME_LENGTH_MAX = "2024-03-01 10:15:30.123456789+01:00".length();
    private static final int OFFSET_HOURS_MAX = 17;

    private UsualText() {}

    public static @Nullable BigDecimal number(String text) {
        if (text.length() > NUMBER_LENGTH_MAX) {
            return null;
        }
        byte[] bytes = text.getBytes(ISO_8859_1);
        return number(bytes, 0, bytes.length, '.');
    }

    /** Reads 12 or -12.50, with the scale that is written. Neither 007 nor -0 is usual: a decimal would lose the zeros or the sign. */
    public static @Nullable BigDecimal number(byte[] text, int start, int end, char point) {
        int atPoint = start;
        while (atPoint < end && text[atPoint] != point) {
            atPoint++;
        }
        int scale = Math.max(0, end - 1 - atPoint);
        long digits = digits(text, start, end, point, scale);
        return digits == NONE ? null : BigDecimal.valueOf(digits, scale);
    }

    /** Returns the digits of such a number at a wanted scale; {@link #NONE} if they would be rounded, or might not fit a long. */
    public static long digits(byte[] text, int start, int end, char point, int wantedScale) {
        int first = start < end && text[start] == '-' ? start + 1 : start;
        boolean hasLeadingZero = end - first > 1 && text[first] == '0' && text[first + 1] != point;
        if (first == end || end - first > NUMBER_LENGTH_MAX || hasLeadingZero) {
            return NONE;
        }
        long digits = 0;
        int scale = 0;
        for (int i = first; i < end; i++) {
            if (isDigit(text[i])) {
                digits = digits * 10 + (text[i] - '0');
            } else if (text[i] == point && scale == 0 && i > first && i < end - 1) {
                scale = end - 1 - i;
            } else {
                return NONE;
            }
        }
        if ((first > start && digits == 0)
                || scale > wantedScale
                || end - first + wantedScale - scale > NUMBER_LENGTH_MAX) {
            return NONE;
        }
        for (; scale < wantedScale; scale++) {
            digits *= 10;
        }
        return first == start ? digits : -digits;
    }

    public static @Nullable Temporal time(String text) {
        if (text.length() > TIME_LENGTH_MAX) {
            return null;
        }
        byte[] bytes = text.getBytes(ISO_8859_1);
        return time(bytes, 0, bytes.length);
    }

    /**
     * Reads 2024-03-01, and that with 10:15:30, a fraction, and Z, +01 or +01:00.
     *
     * @return a {@code LocalDate}, {@code LocalDateTime} or {@code OffsetDateTime}; null also for a day, time or offset that may not exist
     */
    public static @Nullable Temporal time(byte[] text, int start, int end) {
        if (end - start != DATE_LENGTH && end - start < SECONDS_LENGTH) {
            return null;
        }
        int century = pair(text, start, 99);
        int year = pair(text, start + 2, 99);
        int month = pairAfter('-', text, start + 4, 12);
        int day = pairAfter('-', text, start + 7, 31);
        if (century < 0 || year < 0 || month < 1 || day < 1) {
            return null;
        }
        year += century * 100;
        if (day > Month.of(month).length(Year.isLeap(year))) {
            return null;
        }
        LocalDate date = LocalDate.of(year, month, day);
        return end - start == DATE_LENGTH ? date : timestamp(date, text, start + DATE_LENGTH, end);
    }

    /**
     * Returns the microseconds since 1970 of such a timestamp; {@link #NONE} for any other text, and for a finer fraction.
     *
     * @param offset that of a text without one
     */
    public static long micros(byte[] text, int start, int end, ZoneOffset offset) {
        Temporal time = time(text, start, end);
        OffsetDateTime moment = time instanceof LocalDateTime local
                ? local.atOffset(offset)
                : time instanceof OffsetDateTime zoned ? zoned : null;
        return moment == null || moment.getNano() % 1000 != 0
                ? NONE
                : moment.toEpochSecond() * 1_000_000 + moment.getNano() / 1000;
    }

    private static @Nullable Temporal timestamp(LocalDate date, byte[] text, int start, int end) {
        int hour = pairAfter(text[start] == 'T' ? 'T' : ' ', text, start, 23);
        int minute = pairAfter(':', text, start + 3, 59);
        int second = pairAfter(':', text, start + 6, 59);
        if (hour < 0 || minute < 0 || second < 0) {
            return null;
        }
        int next = start + SECONDS_LENGTH - DATE_LENGTH;
        int nanos = 0;
        if (next + 1 < end && text[next] == '.' && isDigit(text[next + 1])) {
            next++;
            for (int unit = 100_000_000; unit > 0 && next < end && isDigit(text[next]); unit /= 10) {
                nanos += unit * (text[next++] - '0');
            }
        }
        LocalDateTime local = date.atTime(hour, minute, second, nanos);
        if (next == end) {
            return local;
        }
        ZoneOffset offset = offset(text, next, end - next);
        return offset == null ? null : local.atOffset(offset);
    }

    private static @Nullable ZoneOffset offset(byte[] text, int start, int length) {
        byte sign = text[start];
        if (length == 1 && sign == 'Z') {
            return ZoneOffset.UTC;
        }
        if ((length != "+01".length() && length != "+01:00".length()) || (sign != '+' && sign != '-')) {
            return null;
        }
        int hours = pair(text, start + 1, OFFSET_HOURS_MAX);
        int minutes = length == "+01".length() ? 0 : pairAfter(':', text, start + 3, 59);
        if (hours < 0 || minutes < 0) {
            return null;
        }
        return sign == '+' ? ZoneOffset.ofHoursMinutes(hours, minutes) : ZoneOffset.ofHoursMinutes(-hours, -minutes);
    }

    private static int pairAfter(char separator, byte[] text, int index, int max) {
        return text[index] == separator ? pair(text, index + 1, max) : -1;
    }

    /** Returns the number of two digits; -1 for other characters, or a number above the limit. */
    private static int pair(byte[] text, int index, int max) {
        int number = (text[index] - '0') * 10 + text[index + 1] - '0';
        return isDigit(text[index]) && isDigit(text[index + 1]) && number <= max ? number : -1;
    }

    private static boolean isDigit(byte c) {
        return c >= '0' && c <= '9';
    }
}
