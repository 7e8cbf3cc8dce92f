package dev.millrace.connector.jdbc.sink.row.value;

import dev.millrace.connector.jdbc.dialect.SqlTypes.OtherTimeText;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import dev.millrace.connector.jdbc.sql.SqlText;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.value.TimeText;
import dev.millrace.rows.value.Times;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.Locale;
import java.util.Objects;
import java.util.TimeZone;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * Converts values for columns of dates, times of day and timestamps. Text that is not ISO 8601 goes to the database unchanged. However, this class refuses such
 * text if the database would parse it and drop a part of it, such as the zone.
 */
public final class TimeValues {

    /** Longer text is refused, which keeps the regular expressions fast. */
    static final int LENGTH_MAX = 200;

    /**
     * Matches dates and times that some databases accept and {@code java.time} does not: a month or day of 0, a time with an hour from 24 to 99, or a date
     * followed by 24:00.
     */
    private static final Pattern BEYOND_THE_CALENDAR = Pattern.compile(
            "\\d{4}-(00-\\d\\d|\\d\\d-00)|(2[4-9]|[3-9]\\d):[0-5]\\d(?!:6)|\\d{4}-\\d\\d-\\d\\d[T ]24:00");

    /** Matches a time of day, as in {@code 10:15:30} or {@code 20240301T101530}, with its fraction and the text after it. */
    private static final Pattern TIME_OF_DAY = Pattern.compile(
            "(?is)(?<time>\\d{1,3}:\\d\\d?(?::\\d\\d?)?|(?<=\\d{8}[T ]?)\\d{4}(?:\\d\\d)?|^\\d{6}(?=\\.))"
                    + "(?:[.,](?<fraction>\\d*?)0*(?!\\d))? ?(?<half>[AP]M\\b)?(?<rest>.*)");

    private static final Pattern LONG_TIME = Pattern.compile("(-\\d{2,3}|\\d{3}):\\d\\d:\\d\\d");
    private static final Pattern MIDNIGHT = Pattern.compile("(?i)[0:]+(AM)?|12[0:]*AM");
    private static final Pattern YEAR_OR_ERA = Pattern.compile("(?i) \\d{4,}\\b| ?\\b(BC|AD)\\b");
    private static final Pattern LEAP_SECOND = Pattern.compile(":\\d+:60");

    private final ZoneId zone;
    private final ZoneId dateZone;
    private final OtherTimeText otherText;
    private final Consumer<Loss> losses;
    private final boolean isUtc;

    /** The ways to write {@link #zone} after a time. */
    private final Pattern zoneNames;

    TimeValues(ZoneId zone, ZoneId dateZone, OtherTimeText otherText, Consumer<Loss> losses) {
        this.zone = zone.normalized();
        this.dateZone = dateZone.normalized();
        this.otherText = otherText;
        this.losses = losses;
        this.isUtc = this.zone.equals(ZoneOffset.UTC);
        TimeZone named = TimeZone.getTimeZone(zone);
        this.zoneNames = Pattern.compile(
                isUtc
                        ? "(?i)(Z|UTC|GMT)?([-+]00:?(00)?)?"
                        : "(?i)|" + Pattern.quote(named.getDisplayName(false, TimeZone.SHORT, Locale.US)) + "|"
                                + Pattern.quote(named.getDisplayName(true, TimeZone.SHORT, Locale.US)));
    }

    /**
     * Converts a number without a schema to a date or time. As in Kafka Connect's JSON format, the number counts days if the column holds dates, and
     * milliseconds otherwise.
     */
    static Object ofCount(ColumnType column, Object count) throws ValueException {
        Schema schema = switch (column.kind()) {
            case DATE -> Date.SCHEMA;
            case TIME, TIME_WITH_ZONE -> Time.SCHEMA;
            default -> Timestamp.SCHEMA;
        };
        return Objects.requireNonNull(ConnectValues.toJava(schema, count));
    }

    /** Converts a value to the {@code java.time} type that suits the column. Text that is not ISO 8601 is returned as it is, or refused. */
    Object fit(ColumnType column, Object value) throws ValueException {
        if (!(value instanceof String text)) {
            return fitted(
                    column,
                    value instanceof LocalTime time && column.kind() == Kind.TIME_WITH_ZONE
                            ? time.atOffset(ZoneOffset.UTC)
                            : value);
        }
        Temporal time = parse(text);
        if (time != null) {
            return fitted(column, time);
        }
        if (otherText != OtherTimeText.STORED_UNREAD) {
            requireWhole(column, text);
        }
        return text;
    }

    /** Returns whether text is a date or time that some databases accept but {@code java.time} can't hold, such as {@code infinity} or {@code 2024-00-00}. */
    public static boolean isSpecial(String text) {
        return Times.isInfinite(text)
                || BEYOND_THE_CALENDAR.matcher(text).lookingAt()
                || LONG_TIME.matcher(text).lookingAt();
    }

    private static @Nullable Temporal parse(String text) throws ValueException {
        try {
            return TimeText.parse(text);
        } catch (ValueException e) {
            if (BEYOND_THE_CALENDAR.matcher(text).lookingAt()) {
                return null;
            }
            throw e;
        }
    }

    /** Returns a date or time as text for a text column. An {@link Instant} is written as the local time in {@link #zone}. */
    String text(Temporal time) throws ValueException {
        return time instanceof Instant || time instanceof LocalDateTime
                ? SqlText.of(local(time))
                : moved(time).toString();
    }

    private Temporal fitted(ColumnType column, Object value) throws ValueException {
        Temporal time = switch (column.kind()) {
            case DATE -> Times.toDate(moved(value), zone);
            case TIME -> Times.toTime(value, zone);
            case TIME_WITH_ZONE -> Times.toTimeWithZone(value, zone);
            case TIMESTAMP -> local(moved(value));
            default -> zoned(Times.toInstant(value, zone));
        };
        if (column.kind() != Kind.DATE) {
            requireFraction(column, Times.fractionDigits(time.get(ChronoField.NANO_OF_SECOND)));
        }
        return time;
    }

    private Object moved(Object value) {
        return value instanceof LocalDate date && !dateZone.equals(ZoneOffset.UTC)
                ? LocalDate.ofInstant(date.atStartOfDay().toInstant(ZoneOffset.UTC), dateZone)
                : value;
    }

    private LocalDateTime local(Object value) throws ValueException {
        LocalDateTime local = Times.toLocalTimestamp(value, zone);
        if (!(zone instanceof ZoneOffset)
                && (value instanceof Instant || value instanceof OffsetDateTime)
                && !Times.toInstant(local, zone).equals(Times.toInstant(value, zone))) {
            losses.accept(Loss.REPEATED_HOUR);
        }
        return local;
    }

    private OffsetDateTime zoned(Instant instant) throws ValueException {
        try {
            return OffsetDateTime.ofInstant(instant, zone);
        } catch (DateTimeException e) {
            throw new ValueException("is beyond the range of dates");
        }
    }

    /** Refuses text with a zone, a time of day or a fraction that the database would drop or round. */
    private void requireWhole(ColumnType column, String text) throws ValueException {
        if (text.length() > LENGTH_MAX) {
            throw new ValueException("is too long for a date or time");
        }
        if (column.kind() == Kind.TIMESTAMP_WITH_ZONE && otherText == OtherTimeText.UTC && !isUtc) {
            throw new ValueException("is no timestamp as 2024-03-01 10:15:30, and the database would read it in UTC");
        }
        Matcher time = TIME_OF_DAY.matcher(text);
        if (!time.find()) {
            return;
        }
        if (LEAP_SECOND.matcher(text).find()) {
            throw new ValueException("has no time of day from 00:00 to before 24:00");
        }
        int digits = Objects.requireNonNullElse(time.group("fraction"), "").length();
        if (column.kind() == Kind.DATE) {
            String clock = time.group("time") + Objects.requireNonNullElse(time.group("half"), "");
            if (digits > 0 || !MIDNIGHT.matcher(clock).matches()) {
                throw new ValueException("has a time of day, which a date can't hold");
            }
            return;
        }
        requireFraction(column, digits);
        boolean isTimeOfDay = column.kind() == Kind.TIME || column.kind() == Kind.TIME_WITH_ZONE;
        if (isTimeOfDay && text.substring(0, time.start()).matches("(?s).*\\d\\D+\\d.*|\\d{8}.?")) {
            throw new ValueException("has a date, which a time of day can't hold");
        }
        String named =
                YEAR_OR_ERA.matcher(" " + time.group("rest")).replaceAll("").strip();
        if ((column.kind() == Kind.TIME || column.kind() == Kind.TIMESTAMP)
                && !zoneNames.matcher(named).matches()) {
            throw new ValueException("has a time zone that a column of type " + column.name()
                    + " would drop; write it as 2024-03-01T10:15:30+01:00, or use a column with time zone");
        }
    }

    static void requireFraction(ColumnType column, int digits) throws ValueException {
        if (digits > column.scale()) {
            throw new ValueException("has more than the " + column.scale()
                    + " digits after the second that the column holds; cut it before, or widen the column");
        }
    }
}
