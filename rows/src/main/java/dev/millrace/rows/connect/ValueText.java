package dev.millrace.rows.connect;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.value.Numbers;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.Collection;
import java.util.Date;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Writes values as text: times in ISO 8601, bytes in Base64, nested values as JSON. Immutable. */
public final class ValueText {

    /** The form for documents: numbers may have an exponent, moments are in UTC, and 10:15:00 is 10:15. */
    public static final ValueText COMPACT = new ValueText(null);

    /** Null for the compact form. */
    private final @Nullable ZoneId zone;

    private ValueText(@Nullable ZoneId zone) {
        this.zone = zone;
    }

    /** Returns the form for cells: numbers have no exponent, times have their seconds, and moments this zone's offset. */
    public static ValueText plain(ZoneId zone) {
        return new ValueText(zone);
    }

    /** Writes the value of a record, or a Java value without a schema. */
    public String of(@Nullable Schema schema, Object value) throws ValueException {
        if (value instanceof String text && isOwnText(schema)) {
            return text;
        }
        if (isNested(value)) {
            return new JsonWriter(this).text(schema, value);
        }
        return scalar(ConnectValues.toJava(schema, value));
    }

    /** Returns whether a string of this schema is written as it is. Debezium's ISO types have a Z that is no zone. */
    public static boolean isOwnText(@Nullable Schema schema) {
        LogicalType type = ConnectTypes.logicalType(schema);
        return type != LogicalType.ISO_DATE && type != LogicalType.ISO_TIME && type != LogicalType.ISO_TIMESTAMP;
    }

    /** Returns whether a value has parts. Debezium's decimal with a variable scale is a struct, and has none. */
    public static boolean isNested(@Nullable Object value) {
        return value instanceof Struct struct
                ? ConnectTypes.logicalType(struct.schema()) == null
                : !isCommonScalar(value) && (value instanceof Map || value instanceof Collection);
    }

    /** Tests for the classes of most values. That is many times faster than a failed test for an interface. */
    static boolean isCommonScalar(@Nullable Object value) {
        return value instanceof String || value instanceof Number || value instanceof Date || value instanceof Boolean;
    }

    String scalar(@Nullable Object value) throws ValueException {
        if (value instanceof byte[] bytes) {
            return Base64.getEncoder().encodeToString(bytes);
        }
        if (value instanceof Double || value instanceof Float) {
            String text = Numbers.shortestText((Number) value);
            return zone == null || text.indexOf('E') < 0 ? text : new BigDecimal(text).toPlainString();
        }
        if (zone == null) {
            return String.valueOf(value);
        }
        if (value instanceof BigDecimal) {
            return Numbers.toDecimal(value).toPlainString();
        }
        if (value instanceof Instant instant) {
            try {
                return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(instant.atZone(zone));
            } catch (DateTimeException e) {
                throw new ValueException("is beyond the range of dates");
            }
        }
        if (value instanceof OffsetDateTime time) {
            return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time);
        }
        if (value instanceof LocalDateTime time) {
            return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time);
        }
        if (value instanceof LocalTime time) {
            return DateTimeFormatter.ISO_LOCAL_TIME.format(time);
        }
        return value instanceof OffsetTime time
                ? DateTimeFormatter.ISO_OFFSET_TIME.format(time)
                : String.valueOf(value);
    }
}
