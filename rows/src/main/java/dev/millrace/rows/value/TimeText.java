package dev.millrace.rows.value;

import dev.millrace.rows.ValueException;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.Temporal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads dates and times as ISO 8601 and SQL write them, strictly. A zone is an offset, UTC, GMT or a region such as
 * Europe/Berlin; an abbreviation is none, since CST or IST stand for several.
 */
public final class TimeText {

    private static final String DATE = "(?<year>\\d{4}|[-+]\\d{4,9}|\\d{5,9})-(?<month>\\d\\d)-(?<day>\\d\\d)";
    private static final String TIME =
            "(?<hour>\\d\\d?):(?<minute>\\d\\d)(?::(?<second>\\d\\d)(?:[.,](?<fraction>\\d*))?)?"
                    + " ?(?<zone>(?i:Z|UTC|GMT)|[-+]\\d\\d(?::?\\d\\d){0,2}|[A-Z][A-Za-z]+/[-+/\\w]{1,40})?";
    private static final Pattern DATED = Pattern.compile(DATE + "(?:[Tt ]" + TIME + ")?");
    private static final Pattern TIME_OF_DAY = Pattern.compile(TIME);
    private static final int NANO_DIGITS = 9;

    private TimeText() {}

    /**
     * Returns a {@code LocalDate}, {@code LocalTime}, {@code OffsetTime}, {@code LocalDateTime} or {@code OffsetDateTime};
     * null for text of another form.
     *
     * @throws ValueException when the form is right, and the day, time or zone does not exist
     */
    public static @Nullable Temporal parse(String text) throws ValueException {
        Temporal common = UsualText.time(text);
        return common != null ? common : parseAnyForm(text);
    }

    /** Like {@link #parse}, and returns null for a day, time or zone that does not exist, too. */
    public static @Nullable Temporal parseIfValid(String text) {
        try {
            return parse(text);
        } catch (ValueException e) {
            return null;
        }
    }

    static @Nullable Temporal parseAnyForm(String text) throws ValueException {
        String stripped = text.strip();
        Matcher dated = DATED.matcher(stripped);
        if (dated.matches()) {
            LocalDate date = date(dated);
            if (dated.group("hour") == null) {
                return date;
            }
            LocalDateTime local = date.atTime(time(dated));
            ZoneId zone = zone(dated);
            return zone == null ? local : Times.atZone(local, zone);
        }
        Matcher time = TIME_OF_DAY.matcher(stripped);
        if (!time.matches()) {
            return null;
        }
        ZoneId zone = zone(time);
        if (zone == null) {
            return time(time);
        }
        return zone instanceof ZoneOffset offset ? time(time).atOffset(offset) : null;
    }

    private static LocalDate date(Matcher text) throws ValueException {
        try {
            return LocalDate.of(number(text, "year"), number(text, "month"), number(text, "day"));
        } catch (DateTimeException e) {
            throw new ValueException("is a day that does not exist");
        }
    }

    private static LocalTime time(Matcher text) throws ValueException {
        if (isBelowNanos(text.group("fraction"))) {
            throw new ValueException("has more than " + NANO_DIGITS + " digits after the second");
        }
        int nanos = nanos(text.group("fraction"));
        try {
            return LocalTime.of(number(text, "hour"), number(text, "minute"), number(text, "second"), nanos);
        } catch (DateTimeException e) {
            throw new ValueException("has no time of day from 00:00 to before 24:00");
        }
    }

    private static @Nullable ZoneId zone(Matcher text) throws ValueException {
        String zone = text.group("zone");
        if (zone == null) {
            return null;
        }
        try {
            return switch (zone.toUpperCase(Locale.ROOT)) {
                case "Z", "UTC", "GMT" -> ZoneOffset.UTC;
                default -> ZoneId.of(zone);
            };
        } catch (DateTimeException e) {
            throw new ValueException("has a time zone that does not exist");
        }
    }

    private static int number(Matcher text, String group) {
        String digits = text.group(group);
        return digits == null ? 0 : Integer.parseInt(digits);
    }

    /** Reads the first nine digits after the second. */
    static int nanos(@Nullable String fraction) {
        return fraction == null ? 0 : Integer.parseInt(fraction + "000000000", 0, NANO_DIGITS, 10);
    }

    static boolean isBelowNanos(@Nullable String fraction) {
        return fraction != null
                && fraction.length() > NANO_DIGITS
                && !fraction.substring(NANO_DIGITS).matches("0*");
    }
}
