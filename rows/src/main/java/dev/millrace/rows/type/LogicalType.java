package dev.millrace.rows.type;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.value.Conversions;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.Times;
import java.math.BigDecimal;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The named types of Connect and Debezium, each with its conversion between Java's value and the value of its carrier. Avro's
 * logical types map to these.
 */
public enum LogicalType {
    CONNECT_DECIMAL("org.apache.kafka.connect.data.Decimal", ValueType.BYTES, ValueType.DECIMAL, 0),
    CONNECT_DATE("org.apache.kafka.connect.data.Date", ValueType.INT32, ValueType.DATE, 0),
    CONNECT_TIME("org.apache.kafka.connect.data.Time", ValueType.INT32, ValueType.TIME, 3),
    CONNECT_TIMESTAMP("org.apache.kafka.connect.data.Timestamp", ValueType.INT64, ValueType.TIMESTAMP, 3),
    DATE("io.debezium.time.Date", ValueType.INT32, ValueType.DATE, 0),
    TIME("io.debezium.time.Time", ValueType.INT32, ValueType.TIME, 3),
    MICRO_TIME("io.debezium.time.MicroTime", ValueType.INT64, ValueType.TIME, 6),
    NANO_TIME("io.debezium.time.NanoTime", ValueType.INT64, ValueType.TIME, 9),
    /** This and the next two are moments. Millrace's sources give them Debezium's names without a version. */
    TIMESTAMP("io.debezium.time.Timestamp", ValueType.INT64, ValueType.TIMESTAMP, 3),
    MICRO_TIMESTAMP("io.debezium.time.MicroTimestamp", ValueType.INT64, ValueType.TIMESTAMP, 6),
    NANO_TIMESTAMP("io.debezium.time.NanoTimestamp", ValueType.INT64, ValueType.TIMESTAMP, 9),
    /** This and the next two come from columns without a zone. Their schemas have a version, as all of Debezium's have. */
    LOCAL_TIMESTAMP(TIMESTAMP.schemaName, ValueType.INT64, ValueType.LOCAL_TIMESTAMP, 3),
    LOCAL_MICRO_TIMESTAMP(MICRO_TIMESTAMP.schemaName, ValueType.INT64, ValueType.LOCAL_TIMESTAMP, 6),
    LOCAL_NANO_TIMESTAMP(NANO_TIMESTAMP.schemaName, ValueType.INT64, ValueType.LOCAL_TIMESTAMP, 9),
    ZONED_TIME("io.debezium.time.ZonedTime", ValueType.STRING, ValueType.TIME_WITH_ZONE, 9),
    ZONED_TIMESTAMP("io.debezium.time.ZonedTimestamp", ValueType.STRING, ValueType.TIMESTAMP, 9),
    /** This and the next two end in Z, though they have no zone. */
    ISO_DATE("io.debezium.time.IsoDate", ValueType.STRING, ValueType.DATE, 0),
    ISO_TIME("io.debezium.time.IsoTime", ValueType.STRING, ValueType.TIME, 9),
    ISO_TIMESTAMP("io.debezium.time.IsoTimestamp", ValueType.STRING, ValueType.LOCAL_TIMESTAMP, 9),
    MICRO_DURATION("io.debezium.time.MicroDuration", ValueType.INT64, ValueType.DURATION, 6),
    NANO_DURATION("io.debezium.time.NanoDuration", ValueType.INT64, ValueType.DURATION, 9),
    INTERVAL("io.debezium.time.Interval", ValueType.STRING, ValueType.INTERVAL, 0),
    /** Has the fields {@link #SCALE} and {@link #DIGITS}. */
    VARIABLE_SCALE_DECIMAL("io.debezium.data.VariableScaleDecimal", ValueType.STRUCT, ValueType.DECIMAL, 0),
    /** Has the lowest byte first, unlike the databases. */
    BITS("io.debezium.data.Bits", ValueType.BYTES, ValueType.BYTES, 0),
    JSON("io.debezium.data.Json", ValueType.STRING, ValueType.JSON, 0),
    UUID("io.debezium.data.Uuid", ValueType.STRING, ValueType.UUID, 0);

    /** The name of a decimal's scale, as a field and as a parameter of a schema. */
    public static final String SCALE = "scale";

    public static final String DIGITS = "value";

    /** The parameter of a schema whose column gets the database's nearest type. */
    public static final String NEAREST_TYPE = "millrace.nearest.type";

    /** The parameter with the n of text that stands for PostgreSQL's {@code char(n)}, and lacks the blanks at its end. */
    public static final String CHAR_LENGTH = "millrace.char.length";

    private static final Map<String, LogicalType> WITHOUT_VERSION = byName(false);
    private static final Map<String, LogicalType> WITH_VERSION = byName(true);

    private final String schemaName;
    private final ValueType carrier;
    private final ValueType valueType;
    private final int fractionDigits;

    LogicalType(String schemaName, ValueType carrier, ValueType valueType, int fractionDigits) {
        this.schemaName = schemaName;
        this.carrier = carrier;
        this.valueType = valueType;
        this.fractionDigits = fractionDigits;
    }

    /** Returns the type that a schema names; null for any other name. */
    public static @Nullable LogicalType of(@Nullable String name, boolean hasVersion) {
        return (hasVersion ? WITH_VERSION : WITHOUT_VERSION).get(name);
    }

    public String schemaName() {
        return schemaName;
    }

    /** Returns whether Millrace writes this type's schema with the version 1. */
    public boolean hasVersion() {
        return schemaName.startsWith("org.apache.kafka.") || (isCount() && valueType == ValueType.LOCAL_TIMESTAMP);
    }

    public ValueType carrier() {
        return carrier;
    }

    public ValueType valueType() {
        return valueType;
    }

    /** Returns the most digits after the second that a time of this type has. */
    public int fractionDigits() {
        return fractionDigits;
    }

    /** Returns whether the carrier counts days, or parts of a second. */
    public boolean isCount() {
        return carrier == ValueType.INT32 || carrier == ValueType.INT64;
    }

    /** Converts the carrier's value to the class that {@link #valueType} names. A {@link #CONNECT_DECIMAL} takes a number. */
    public Object toJava(Object carried) throws ValueException {
        if (isCount()) {
            return TimeCounts.toJava(this, Numbers.toInt64(carried));
        }
        return switch (this) {
            case ZONED_TIME -> Times.toTimeWithZone(carried, ZoneOffset.UTC);
            case ZONED_TIMESTAMP -> Times.isInfinite(carried) ? carried : Times.toInstant(carried, ZoneOffset.UTC);
            case ISO_DATE -> Times.isInfinite(carried) ? carried : Times.toDate(withoutZ(carried), ZoneOffset.UTC);
            case ISO_TIME -> Times.toTime(withoutZ(carried), ZoneOffset.UTC);
            case ISO_TIMESTAMP -> Times.isInfinite(carried) ? carried : Times.toLocalTimestamp(carried, ZoneOffset.UTC);
            case CONNECT_DECIMAL -> Numbers.toDecimal(carried);
            case VARIABLE_SCALE_DECIMAL ->
                carried instanceof Map<?, ?> fields
                        ? ofFields(fields.get(SCALE), fields.get(DIGITS))
                        : Numbers.toDecimal(carried);
            case BITS -> reversed(Conversions.toBytes(carried));
            default -> carried;
        };
    }

    /**
     * Converts like {@link #toJava}, for a reader that chooses the class itself: text stays text, and so keeps its offset. A value
     * of another type than the carrier's stays too, since a transform may change a type and keep its name.
     *
     * @param scale the scale of a {@link #CONNECT_DECIMAL}
     */
    public Object decode(Object carried, int scale) throws ValueException {
        if (isCount()) {
            return carried instanceof Long || carried instanceof Integer ? toJava(carried) : carried;
        }
        return switch (this) {
            case ISO_DATE, ISO_TIME, ISO_TIMESTAMP -> withoutZ(carried);
            case CONNECT_DECIMAL -> carried instanceof byte[] digits ? Numbers.ofDigits(digits, scale) : carried;
            case VARIABLE_SCALE_DECIMAL ->
                carried instanceof Map || carried instanceof BigDecimal ? toJava(carried) : carried;
            case BITS -> carried instanceof byte[] ? toJava(carried) : carried;
            default -> carried;
        };
    }

    /** Converts a Java value, its text, or a count to the carrier's value. A decimal is returned as a {@code BigDecimal}. */
    public Object toCarrier(Object value) throws ValueException {
        if (isCount()) {
            return TimeCounts.toCount(this, value instanceof Number ? toJava(value) : value);
        }
        return switch (this) {
            case ZONED_TIME -> text(Times.toTimeWithZone(value, ZoneOffset.UTC));
            case ZONED_TIMESTAMP, ISO_TIMESTAMP ->
                Times.isInfinite(value)
                        ? value
                        : Times.toInstant(value, ZoneOffset.UTC).toString();
            case ISO_DATE -> Times.isInfinite(value) ? value : Times.toDate(withoutZ(value), ZoneOffset.UTC) + "Z";
            case ISO_TIME -> text(Times.toTime(value, ZoneOffset.UTC).atOffset(ZoneOffset.UTC));
            case CONNECT_DECIMAL, VARIABLE_SCALE_DECIMAL -> Numbers.toDecimal(value);
            case BITS -> reversed(Conversions.toBytes(value));
            default -> value.toString();
        };
    }

    /** Returns the decimal that the fields of a {@link #VARIABLE_SCALE_DECIMAL} stand for. */
    public static BigDecimal ofFields(@Nullable Object scale, @Nullable Object digits) throws ValueException {
        if (scale == null || digits == null) {
            throw new ValueException("lacks the scale or the digits of a decimal");
        }
        return Numbers.ofDigits(Conversions.toBytes(digits), Numbers.toInt32(scale));
    }

    private static Map<String, LogicalType> byName(boolean hasVersion) {
        Map<String, LogicalType> types = new HashMap<>();
        for (LogicalType type : values()) {
            types.merge(type.schemaName, type, (moment, local) -> hasVersion ? local : moment);
        }
        return types;
    }

    private static String text(OffsetTime time) {
        return DateTimeFormatter.ISO_OFFSET_TIME.format(time);
    }

    private static Object withoutZ(Object value) {
        return value instanceof String text && text.endsWith("Z") ? text.substring(0, text.length() - 1) : value;
    }

    private static byte[] reversed(byte[] bytes) {
        byte[] reversed = new byte[bytes.length];
        for (int i = 0; i < bytes.length; i++) {
            reversed[i] = bytes[bytes.length - 1 - i];
        }
        return reversed;
    }
}
