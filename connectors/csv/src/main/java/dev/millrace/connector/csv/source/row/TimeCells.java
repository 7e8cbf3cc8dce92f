package dev.millrace.connector.csv.source.row;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.value.TimeFormat;
import dev.millrace.rows.value.TimeText;
import dev.millrace.rows.value.Times;
import dev.millrace.rows.value.WrittenTime;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.Date;
import org.apache.kafka.connect.data.Schema;

/** Reads dates and times. Connect's own types end at milliseconds or days, so their values may be {@link Inexact}. */
@SuppressWarnings("JavaUtilDate") // Connect's logical types are java.util.Date by contract.
final class TimeCells {

    private static final int NANOS_PER_MS = 1_000_000;
    private static final String CUT = "has more than 3 digits after the second, which its type cuts off";

    private TimeCells() {}

    /** Reads the day that is written: another zone could change it. */
    static Object date(TimeFormat format, Schema schema, String text) throws ValueException {
        LocalDateTime local = format.read(text).local();
        Object date = FieldType.exact(schema, local.toLocalDate());
        return local.toLocalTime().equals(LocalTime.MIDNIGHT)
                ? date
                : new Inexact(date, "has a time of day, which a date lacks", "timestamp");
    }

    /** Reads a moment as Connect's timestamp, or as its number of milliseconds. */
    static Object milliseconds(TimeFormat format, boolean asNumber, String text) throws ValueException {
        WrittenTime time = format.read(text);
        Instant instant = format.instant(time);
        long epochMs;
        try {
            epochMs = instant.toEpochMilli();
        } catch (ArithmeticException e) {
            throw new ValueException("is beyond the range of timestamps");
        }
        int nanos = instant.get(ChronoField.NANO_OF_SECOND);
        Object value = asNumber ? (Object) epochMs : new Date(epochMs);
        return nanos % NANOS_PER_MS == 0 && !time.isCut()
                ? value
                : new Inexact(value, CUT, time.isCut() ? "string" : finer("timestamp", nanos));
    }

    /** Reads a timestamp with microseconds or nanoseconds. */
    static Object timestamp(TimeFormat format, boolean isLocal, Schema schema, String text) throws ValueException {
        if (Times.isInfinite(text)) {
            return FieldType.exact(schema, text);
        }
        WrittenTime time = format.read(text);
        if (time.isCut()) {
            throw new ValueException("has more than 9 digits after the second");
        }
        // Debezium ends local times in Z.
        if (isLocal && time.zone() != null && !time.zone().equals(ZoneOffset.UTC)) {
            throw new ValueException("has a time zone, which a local timestamp lacks");
        }
        return FieldType.exact(schema, isLocal ? time.local() : format.instant(time));
    }

    /** Reads a time of day as Connect's time. */
    static Object timeInMilliseconds(Schema schema, String text) throws ValueException {
        LocalTime time = timeOfDay(text);
        int nanos = time.get(ChronoField.NANO_OF_SECOND);
        Object value = FieldType.exact(schema, time.truncatedTo(ChronoUnit.MILLIS));
        return nanos % NANOS_PER_MS == 0 ? value : new Inexact(value, CUT, finer("time", nanos));
    }

    static LocalTime timeOfDay(String text) throws ValueException {
        Temporal time = TimeText.parse(text);
        if (time instanceof OffsetTime zoned && zoned.getOffset().equals(ZoneOffset.UTC)) {
            return zoned.toLocalTime();
        }
        if (time instanceof LocalTime local) {
            return local;
        }
        throw new ValueException("is no time of the day as 10:15 or 10:15:30");
    }

    private static String finer(String type, int nanos) {
        return type + (nanos % 1000 == 0 ? "(6)" : "(9)");
    }
}
