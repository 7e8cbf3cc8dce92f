package dev.millrace.connector.values;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Date;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** The named schemas of Connect and Debezium, each with its conversion to Java's type and back. */
@SuppressWarnings("JavaUtilDate") // Connect's logical types are java.util.Date by contract.
public enum LogicalType {
    CONNECT_DECIMAL("org.apache.kafka.connect.data.Decimal", Schema.Type.BYTES, ValueType.DECIMAL, 0),
    CONNECT_DATE("org.apache.kafka.connect.data.Date", Schema.Type.INT32, ValueType.DATE, 0),
    CONNECT_TIME("org.apache.kafka.connect.data.Time", Schema.Type.INT32, ValueType.TIME, 3),
    CONNECT_TIMESTAMP("org.apache.kafka.connect.data.Timestamp", Schema.Type.INT64, ValueType.TIMESTAMP, 3),
    DATE("io.debezium.time.Date", Schema.Type.INT32, ValueType.DATE, 0),
    TIME("io.debezium.time.Time", Schema.Type.INT32, ValueType.TIME, 3),
    MICRO_TIME("io.debezium.time.MicroTime", Schema.Type.INT64, ValueType.TIME, 6),
    NANO_TIME("io.debezium.time.NanoTime", Schema.Type.INT64, ValueType.TIME, 9),
    TIMESTAMP("io.debezium.time.Timestamp", Schema.Type.INT64, ValueType.LOCAL_TIMESTAMP, 3),
    MICRO_TIMESTAMP("io.debezium.time.MicroTimestamp", Schema.Type.INT64, ValueType.LOCAL_TIMESTAMP, 6),
    NANO_TIMESTAMP("io.debezium.time.NanoTimestamp", Schema.Type.INT64, ValueType.LOCAL_TIMESTAMP, 9),
    ZONED_TIME("io.debezium.time.ZonedTime", Schema.Type.STRING, ValueType.TIME_WITH_ZONE, 9),
    ZONED_TIMESTAMP("io.debezium.time.ZonedTimestamp", Schema.Type.STRING, ValueType.TIMESTAMP, 9),
    /** This and the next two end in Z, though they have no zone. */
    ISO_DATE("io.debezium.time.IsoDate", Schema.Type.STRING, ValueType.DATE, 0),
    ISO_TIME("io.debezium.time.IsoTime", Schema.Type.STRING, ValueType.TIME, 9),
    ISO_TIMESTAMP("io.debezium.time.IsoTimestamp", Schema.Type.STRING, ValueType.LOCAL_TIMESTAMP, 9),
    MICRO_DURATION("io.debezium.time.MicroDuration", Schema.Type.INT64, ValueType.DURATION, 6),
    NANO_DURATION("io.debezium.time.NanoDuration", Schema.Type.INT64, ValueType.DURATION, 9),
    INTERVAL("io.debezium.time.Interval", Schema.Type.STRING, ValueType.INTERVAL, 0),
    VARIABLE_SCALE_DECIMAL("io.debezium.data.VariableScaleDecimal", Schema.Type.STRUCT, ValueType.DECIMAL, 0),
    /** Has the lowest byte first, unlike the databases. */
    BITS("io.debezium.data.Bits", Schema.Type.BYTES, ValueType.BYTES, 0),
    JSON("io.debezium.data.Json", Schema.Type.STRING, ValueType.JSON, 0),
    UUID("io.debezium.data.Uuid", Schema.Type.STRING, ValueType.UUID, 0);

    /** Debezium's timestamps infinity and -infinity; it sends the extremes of int64 where these overflow. */
    private static final long INFINITY = 9_223_372_036_825_200_000L;

    private static final long NEGATIVE_INFINITY = -9_223_372_036_832_400_000L;
    private static final long INFINITE_DAY = LocalDate.of(5_877_611, 6, 21).toEpochDay();
    private static final long NEGATIVE_INFINITE_DAY =
            LocalDate.of(-5_877_611, 6, 22).toEpochDay();
    private static final long MS_PER_DAY = 86_400_000;
    private static final String SCALE = "scale";
    private static final String UNSCALED = "value";

    private static final Map<String, LogicalType> BY_NAME =
            Arrays.stream(values()).collect(Collectors.toMap(LogicalType::schemaName, type -> type));

    private final String schemaName;
    private final Schema.Type carrier;
    private final ValueType valueType;
    private final int fractionDigits;

    LogicalType(String schemaName, Schema.Type carrier, ValueType valueType, int fractionDigits) {
        this.schemaName = schemaName;
        this.carrier = carrier;
        this.valueType = valueType;
        this.fractionDigits = fractionDigits;
    }

    /** Returns a schema's logical type; null without one, or when a transform has kept the name for another type. */
    public static @Nullable LogicalType of(@Nullable Schema schema) {
        if (schema == null || schema.name() == null) {
            return null;
        }
        LogicalType type = BY_NAME.get(schema.name());
        return type != null && type.carrier == schema.type() ? type : null;
    }

    public String schemaName() {
        return schemaName;
    }

    /** Returns the most digits after the second that a time of this type has. */
    public int fractionDigits() {
        return fractionDigits;
    }

    /** Starts a schema. A {@link #CONNECT_DECIMAL} has the scale 0; a timestamp that is a number is a moment in UTC. */
    public SchemaBuilder builder() {
        SchemaBuilder schema = SchemaBuilder.type(carrier).name(schemaName);
        return switch (this) {
            case CONNECT_DECIMAL -> Decimal.builder(0);
            case CONNECT_DATE, CONNECT_TIME, CONNECT_TIMESTAMP -> schema.version(1);
            case VARIABLE_SCALE_DECIMAL ->
                schema.field(SCALE, Schema.INT32_SCHEMA).field(UNSCALED, Schema.BYTES_SCHEMA);
            default -> schema;
        };
    }

    /**
     * Debezium's timestamps that are numbers come from columns without a zone, and their schemas have a version. Millrace's
     * sources use the same names, without a version, for moments.
     */
    ValueType valueType(Schema schema) {
        boolean isMoment =
                valueType == ValueType.LOCAL_TIMESTAMP && carrier == Schema.Type.INT64 && schema.version() == null;
        return isMoment ? ValueType.TIMESTAMP : valueType;
    }

    Object toJava(Schema schema, Object value) throws ValueException {
        return switch (this) {
            case CONNECT_DECIMAL -> Numbers.toDecimal(value);
            case CONNECT_DATE ->
                value instanceof Date date
                        ? LocalDate.ofEpochDay(Math.floorDiv(date.getTime(), MS_PER_DAY))
                        : ofCount(schema, Numbers.toInt64(value));
            case CONNECT_TIME ->
                ofCount(schema, value instanceof Date time ? Math.floorMod(time.getTime(), MS_PER_DAY) : count(value));
            case CONNECT_TIMESTAMP, DATE, TIME, MICRO_TIME, NANO_TIME, TIMESTAMP, MICRO_TIMESTAMP, NANO_TIMESTAMP ->
                ofCount(schema, count(value));
            case MICRO_DURATION, NANO_DURATION -> Duration.of(count(value), unit());
            case ZONED_TIME -> Times.toTimeWithZone(value, ZoneOffset.UTC);
            case ZONED_TIMESTAMP -> Times.isInfinite(value) ? value : Times.toInstant(value, ZoneOffset.UTC);
            case ISO_DATE -> Times.toDate(withoutZ(value), ZoneOffset.UTC);
            case ISO_TIME -> Times.toTime(withoutZ(value), ZoneOffset.UTC);
            case ISO_TIMESTAMP -> Times.isInfinite(value) ? value : Times.toLocalTimestamp(value, ZoneOffset.UTC);
            case VARIABLE_SCALE_DECIMAL -> value instanceof Struct struct ? decimal(struct) : Numbers.toDecimal(value);
            case BITS -> reversed(Conversions.toBytes(value));
            case INTERVAL, JSON, UUID -> value;
        };
    }

    /** Converts a Java value, its text, or the number that stands for a time in JSON. */
    Object toConnect(Schema schema, Object given) throws ValueException {
        Object value = given instanceof Number && valueType != ValueType.DECIMAL && carrier != Schema.Type.STRING
                ? toJava(schema, given)
                : given;
        try {
            return switch (this) {
                case CONNECT_DECIMAL ->
                    Numbers.toDecimal(
                            value, Integer.parseInt(schema.parameters().get(Decimal.SCALE_FIELD)));
                case CONNECT_DATE -> new Date(epochDay(value) * MS_PER_DAY);
                case CONNECT_TIME -> new Date(sinceMidnight(value));
                case CONNECT_TIMESTAMP -> new Date(sinceEpoch(value));
                case DATE -> Integer.valueOf(Times.isInfinite(value) ? (int) infinity(value) : epochDay(value));
                case TIME -> Integer.valueOf(Math.toIntExact(sinceMidnight(value)));
                case MICRO_TIME, NANO_TIME -> Long.valueOf(sinceMidnight(value));
                case TIMESTAMP, MICRO_TIMESTAMP, NANO_TIMESTAMP ->
                    Long.valueOf(Times.isInfinite(value) ? infinity(value) : sinceEpoch(value));
                case MICRO_DURATION, NANO_DURATION -> Long.valueOf(count(Times.toDuration(value)));
                case ZONED_TIME -> zoned(Times.toTimeWithZone(value, ZoneOffset.UTC));
                case ZONED_TIMESTAMP, ISO_TIMESTAMP ->
                    Times.isInfinite(value)
                            ? value
                            : Times.toInstant(value, ZoneOffset.UTC).toString();
                case ISO_DATE -> Times.toDate(withoutZ(value), ZoneOffset.UTC) + "Z";
                case ISO_TIME -> zoned(Times.toTime(value, ZoneOffset.UTC).atOffset(ZoneOffset.UTC));
                case VARIABLE_SCALE_DECIMAL -> struct(schema, Numbers.toDecimal(value));
                case BITS -> reversed(Conversions.toBytes(value));
                case INTERVAL, JSON, UUID -> Conversions.toText(value);
            };
        } catch (ArithmeticException e) {
            throw new ValueException("is beyond the range of " + schemaName);
        }
    }

    private Object ofCount(Schema schema, long count) throws ValueException {
        if (isInfinite(count)) {
            return count > 0 ? Times.INFINITY : Times.NEGATIVE_INFINITY;
        }
        try {
            return switch (valueType(schema)) {
                case DATE -> LocalDate.ofEpochDay(count);
                case TIME -> LocalTime.ofNanoOfDay(Duration.of(count, unit()).toNanos());
                default -> timestamp(schema, count);
            };
        } catch (DateTimeException | ArithmeticException e) {
            throw new ValueException(
                    valueType == ValueType.TIME ? "is no time of day from 00:00 to before 24:00" : "is no date");
        }
    }

    private boolean isInfinite(long count) {
        return switch (this) {
            case DATE -> count == INFINITE_DAY || count == NEGATIVE_INFINITE_DAY;
            case TIMESTAMP, MICRO_TIMESTAMP, NANO_TIMESTAMP ->
                count == INFINITY || count == NEGATIVE_INFINITY || count == Long.MAX_VALUE || count == Long.MIN_VALUE;
            default -> false;
        };
    }

    private Object timestamp(Schema schema, long count) {
        Instant instant = Instant.EPOCH.plus(count, unit());
        return valueType(schema) == ValueType.TIMESTAMP ? instant : LocalDateTime.ofInstant(instant, ZoneOffset.UTC);
    }

    private ChronoUnit unit() {
        return switch (fractionDigits) {
            case 3 -> ChronoUnit.MILLIS;
            case 6 -> ChronoUnit.MICROS;
            default -> ChronoUnit.NANOS;
        };
    }

    private static long count(Object value) throws ValueException {
        return value instanceof Date date ? date.getTime() : Numbers.toInt64(value);
    }

    private long count(Duration duration) throws ValueException {
        return count(duration.getSeconds(), duration.getNano());
    }

    private long count(long seconds, int nanos) throws ValueException {
        Times.requireFractionDigits(nanos, fractionDigits);
        long nanosPerUnit = unit().getDuration().toNanos();
        long unitsPerSecond = 1_000_000_000 / nanosPerUnit;
        // The lowest counts overflow unless the fraction is taken from the next second.
        int borrowed = seconds < 0 && nanos > 0 ? 1 : 0;
        return Math.addExact(
                Math.multiplyExact(seconds + borrowed, unitsPerSecond),
                nanos / nanosPerUnit - borrowed * unitsPerSecond);
    }

    private long sinceEpoch(Object value) throws ValueException {
        Instant instant = Times.toInstant(value, ZoneOffset.UTC);
        return count(instant.getEpochSecond(), instant.getNano());
    }

    private long sinceMidnight(Object value) throws ValueException {
        return count(Duration.ofNanos(Times.toTime(value, ZoneOffset.UTC).toNanoOfDay()));
    }

    private static int epochDay(Object value) throws ValueException {
        return Math.toIntExact(Times.toDate(value, ZoneOffset.UTC).toEpochDay());
    }

    private long infinity(Object text) {
        boolean isNegative = text.toString().startsWith("-");
        if (this == DATE) {
            return isNegative ? NEGATIVE_INFINITE_DAY : INFINITE_DAY;
        }
        return isNegative ? NEGATIVE_INFINITY : INFINITY;
    }

    private static String zoned(OffsetTime time) {
        return DateTimeFormatter.ISO_OFFSET_TIME.format(time);
    }

    private static Object withoutZ(Object value) {
        return value instanceof String text && text.endsWith("Z") ? text.substring(0, text.length() - 1) : value;
    }

    private static BigDecimal decimal(Struct struct) throws ValueException {
        if (struct.schema().field(SCALE) != null
                && struct.schema().field(UNSCALED) != null
                && struct.get(SCALE) instanceof Integer scale
                && struct.get(UNSCALED) != null) {
            byte[] unscaled = Conversions.toBytes(struct.get(UNSCALED));
            if (unscaled.length > 0) {
                return Numbers.toDecimal(new BigDecimal(new BigInteger(unscaled), scale));
            }
        }
        throw new ValueException("lacks the scale or the digits of a decimal");
    }

    private static Struct struct(Schema schema, BigDecimal decimal) {
        return new Struct(schema)
                .put(SCALE, decimal.scale())
                .put(UNSCALED, decimal.unscaledValue().toByteArray());
    }

    private static byte[] reversed(byte[] bytes) {
        byte[] reversed = new byte[bytes.length];
        for (int i = 0; i < bytes.length; i++) {
            reversed[i] = bytes[bytes.length - 1 - i];
        }
        return reversed;
    }
}
