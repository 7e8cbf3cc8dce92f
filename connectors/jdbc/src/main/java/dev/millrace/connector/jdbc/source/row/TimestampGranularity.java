package dev.millrace.connector.jdbc.source.row;

import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.value.Times;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.Date;
import java.util.Locale;
import java.util.function.Function;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Timestamp;

/** The values of {@code timestamp.granularity}: the field types of moments. */
public enum TimestampGranularity {
    CONNECT_LOGICAL,
    MICROS_LONG,
    MICROS_STRING,
    MICROS_ISO_DATETIME_STRING,
    MICROS_LOCAL_DATETIME_STRING,
    NANOS_LONG,
    NANOS_STRING,
    NANOS_ISO_DATETIME_STRING,
    NANOS_LOCAL_DATETIME_STRING,
    /** Changes no date or time, and so also sets the types of times of day. */
    EXACT,
    /** The same, and timestamps without a zone stay local. */
    EXACT_LOCAL,
    /** The same, but MySQL's zero dates are null, for targets whose dates can't hold them. */
    EXACT_LOCAL_ZERO_NULL;

    static final int MILLIS = 3;
    private static final int MICROS = 6;
    private static final int NANOS = 9;

    boolean keepsLocalTimes() {
        return this == EXACT_LOCAL || this == EXACT_LOCAL_ZERO_NULL;
    }

    /** Returns a type that converts instants. Debezium's names let sinks know the fields as moments. */
    FieldType fieldType(ZoneId zone) {
        return switch (this) {
            case CONNECT_LOGICAL -> cutting(Timestamp.builder(), MILLIS, TimestampGranularity::date);
            case MICROS_LONG -> number(LogicalType.MICRO_TIMESTAMP);
            case NANOS_LONG -> number(LogicalType.NANO_TIMESTAMP);
            case MICROS_STRING -> digits(MICROS);
            case NANOS_STRING -> digits(NANOS);
            case MICROS_ISO_DATETIME_STRING -> iso(MICROS);
            case NANOS_ISO_DATETIME_STRING -> iso(NANOS);
            case MICROS_LOCAL_DATETIME_STRING -> local(MICROS, zone);
            case NANOS_LOCAL_DATETIME_STRING -> local(NANOS, zone);
            case EXACT, EXACT_LOCAL, EXACT_LOCAL_ZERO_NULL -> FieldType.exact(LogicalType.ZONED_TIMESTAMP);
        };
    }

    private static FieldType cutting(SchemaBuilder schema, int scale, Function<Instant, Object> conversion) {
        return FieldType.of(schema, Instant.class, instant -> {
            Object converted = conversion.apply(instant);
            return Times.fractionDigits(instant.get(ChronoField.NANO_OF_SECOND)) > scale
                    ? Inexact.of(converted, Loss.FRACTION)
                    : converted;
        });
    }

    private static Object date(Instant instant) {
        return Math.abs(instant.getEpochSecond()) < Long.MAX_VALUE / 1_000 ? Date.from(instant) : Inexact.UNFIT;
    }

    private static FieldType number(LogicalType type) {
        return cutting(ConnectTypes.builder(type), type.fractionDigits(), instant -> {
            BigInteger number = since1970(instant, type.fractionDigits());
            return number.bitLength() < Long.SIZE ? (Object) number.longValue() : Inexact.UNFIT;
        });
    }

    private static FieldType digits(int scale) {
        return cutting(
                SchemaBuilder.string(),
                scale,
                instant -> since1970(instant, scale).toString());
    }

    private static FieldType iso(int scale) {
        DateTimeFormatter format =
                new DateTimeFormatterBuilder().appendInstant(scale).toFormatter(Locale.ROOT);
        return cutting(ConnectTypes.builder(LogicalType.ZONED_TIMESTAMP), scale, format::format);
    }

    /** A moment in the hour that the zone repeats has no local time of its own. */
    private static FieldType local(int scale, ZoneId zone) {
        DateTimeFormatter format =
                DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss." + "S".repeat(scale), Locale.ROOT);
        return cutting(SchemaBuilder.string(), scale, instant -> {
            ZonedDateTime time = instant.atZone(zone);
            return time.equals(time.withEarlierOffsetAtOverlap()) ? format.format(time) : Inexact.UNFIT;
        });
    }

    private static BigInteger since1970(Instant instant, int scale) {
        return BigDecimal.valueOf(instant.getEpochSecond())
                .add(BigDecimal.valueOf(instant.getNano(), NANOS))
                .setScale(scale, RoundingMode.FLOOR)
                .unscaledValue();
    }
}
