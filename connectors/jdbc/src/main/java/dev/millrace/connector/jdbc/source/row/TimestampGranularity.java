package dev.millrace.connector.jdbc.source.row;

import dev.millrace.connector.values.LogicalType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Date;
import java.util.Locale;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.ConnectException;

/** The values of {@code timestamp.granularity}: the field types of moments. */
public enum TimestampGranularity {
    CONNECT_LOGICAL,
    MICROS_LONG,
    MICROS_STRING,
    MICROS_ISO_DATETIME_STRING,
    NANOS_LONG,
    NANOS_STRING,
    NANOS_ISO_DATETIME_STRING;

    private static final int MICROS = 6;
    private static final int NANOS = 9;

    /** Returns a type that converts instants. Debezium's names let sinks know the fields as moments. */
    FieldType fieldType() {
        return switch (this) {
            case CONNECT_LOGICAL -> FieldType.of(Timestamp.builder(), Instant.class, Date::from);
            case MICROS_LONG -> number(LogicalType.MICRO_TIMESTAMP, MICROS);
            case NANOS_LONG -> number(LogicalType.NANO_TIMESTAMP, NANOS);
            case MICROS_STRING -> digits(MICROS);
            case NANOS_STRING -> digits(NANOS);
            case MICROS_ISO_DATETIME_STRING -> iso(MICROS);
            case NANOS_ISO_DATETIME_STRING -> iso(NANOS);
        };
    }

    private static FieldType number(LogicalType type, int scale) {
        return FieldType.of(type.builder(), Instant.class, instant -> {
            BigInteger number = since1970(instant, scale);
            if (number.bitLength() >= Long.SIZE) {
                throw new ConnectException(
                        "a moment is too far from 1970 for 64 bits; set timestamp.granularity=nanos_string");
            }
            return number.longValue();
        });
    }

    private static FieldType digits(int scale) {
        return FieldType.of(SchemaBuilder.string(), Instant.class, instant -> since1970(instant, scale)
                .toString());
    }

    private static FieldType iso(int scale) {
        DateTimeFormatter format =
                new DateTimeFormatterBuilder().appendInstant(scale).toFormatter(Locale.ROOT);
        return FieldType.of(LogicalType.ZONED_TIMESTAMP.builder(), Instant.class, format::format);
    }

    private static BigInteger since1970(Instant instant, int scale) {
        return BigDecimal.valueOf(instant.getEpochSecond())
                .add(BigDecimal.valueOf(instant.getNano(), NANOS))
                .setScale(scale, RoundingMode.FLOOR)
                .unscaledValue();
    }
}
