package dev.millrace.connector.parquet.type;

import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.Conversion;
import dev.millrace.rows.value.Times;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.Objects;
import org.apache.kafka.connect.data.Schema;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DateLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.IntervalLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeUnit;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimestampLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.jspecify.annotations.Nullable;

/** Maps dates and times to Parquet's and back. As in DuckDB, the largest count and its negative are the infinities. */
@SuppressWarnings("JavaUtilDate") // Connect's logical types are java.util.Date by contract.
public final class TimeTypes {

    private static final long JULIAN_EPOCH_DAY = 2_440_588;
    private static final Duration MICROS_MAX =
            Duration.of(Long.MIN_VALUE, ChronoUnit.MICROS).negated();
    private static final Instant MICROS_MIN = Instant.EPOCH.minus(MICROS_MAX);

    private TimeTypes() {}

    static StoredType stored(Schema schema) {
        ValueType type = ConnectTypes.valueType(schema);
        if (type == ValueType.DATE) {
            return new StoredType(
                    PrimitiveTypeName.INT32,
                    LogicalTypeAnnotation.dateType(),
                    count(schema, LogicalType.DATE, Integer.MAX_VALUE));
        }
        TimeUnit unit = unit(schema);
        if (type == ValueType.TIME) {
            return new StoredType(
                    unit == TimeUnit.MILLIS ? PrimitiveTypeName.INT32 : PrimitiveTypeName.INT64,
                    LogicalTypeAnnotation.timeType(false, unit),
                    count(schema, time(unit), Long.MAX_VALUE));
        }
        Conversion count = count(schema, timestamp(unit, type == ValueType.TIMESTAMP), Long.MAX_VALUE);
        return new StoredType(
                PrimitiveTypeName.INT64,
                LogicalTypeAnnotation.timestampType(type == ValueType.TIMESTAMP, unit),
                value -> unit == TimeUnit.MILLIS && value instanceof Date date
                        ? (Object) date.getTime()
                        : count.apply(value));
    }

    /** Times that are text get microseconds: nanoseconds end in 2262, and many readers lack them. */
    private static TimeUnit unit(Schema schema) {
        return switch (schema.type() == Schema.Type.STRING
                ? 6
                : Objects.requireNonNull(ConnectTypes.logicalType(schema)).fractionDigits()) {
            case 3 -> TimeUnit.MILLIS;
            case 6 -> TimeUnit.MICROS;
            default -> TimeUnit.NANOS;
        };
    }

    /** Debezium's types count as Parquet's do. */
    private static Conversion count(Schema schema, LogicalType counting, long infinity) {
        Schema counted = ConnectTypes.builder(counting).build();
        return value -> {
            Object time = Objects.requireNonNull(ConnectValues.toJava(schema, value));
            if (Times.isInfinite(time)) {
                return time.toString().startsWith("-") ? -infinity : infinity;
            }
            return Objects.requireNonNull(ConnectValues.toConnect(counted, time));
        };
    }

    private static LogicalType time(TimeUnit unit) {
        return switch (unit) {
            case MILLIS -> LogicalType.TIME;
            case MICROS -> LogicalType.MICRO_TIME;
            case NANOS -> LogicalType.NANO_TIME;
        };
    }

    private static LogicalType timestamp(TimeUnit unit, boolean isMoment) {
        return switch (unit) {
            case MILLIS -> isMoment ? LogicalType.TIMESTAMP : LogicalType.LOCAL_TIMESTAMP;
            case MICROS -> isMoment ? LogicalType.MICRO_TIMESTAMP : LogicalType.LOCAL_MICRO_TIMESTAMP;
            case NANOS -> isMoment ? LogicalType.NANO_TIMESTAMP : LogicalType.LOCAL_NANO_TIMESTAMP;
        };
    }

    public static boolean isInfinite(Object count) {
        return count instanceof Integer days
                ? Math.abs(days) == Integer.MAX_VALUE
                : count instanceof Long units && Math.abs(units) == Long.MAX_VALUE;
    }

    /** Returns null for a column of another type. Connect's own types, which all sinks know, are used where they hold the values. */
    static @Nullable LoadedType loaded(PrimitiveType column, boolean isOptional, boolean hasInfinity) {
        LogicalTypeAnnotation annotation = column.getLogicalTypeAnnotation();
        if (annotation instanceof DateLogicalTypeAnnotation) {
            return LoadedType.ofJava(
                    ConnectTypes.builder(hasInfinity ? LogicalType.DATE : LogicalType.CONNECT_DATE),
                    isOptional,
                    TimeTypes::countOrInfinity);
        }
        if (annotation instanceof TimeLogicalTypeAnnotation type) {
            return LoadedType.ofJava(
                    ConnectTypes.builder(
                            type.getUnit() == TimeUnit.MILLIS ? LogicalType.CONNECT_TIME : time(type.getUnit())),
                    isOptional,
                    value -> value);
        }
        if (annotation instanceof TimestampLogicalTypeAnnotation type) {
            return loadedTimestamp(type, isOptional, hasInfinity);
        }
        if (annotation instanceof IntervalLogicalTypeAnnotation) {
            return LoadedType.of(ConnectTypes.builder(LogicalType.INTERVAL), isOptional, TimeTypes::interval);
        }
        return column.getPrimitiveTypeName() == PrimitiveTypeName.INT96
                ? LoadedType.ofJava(ConnectTypes.builder(LogicalType.ZONED_TIMESTAMP), isOptional, TimeTypes::int96)
                : null;
    }

    private static LoadedType loadedTimestamp(
            TimestampLogicalTypeAnnotation type, boolean isOptional, boolean hasInfinity) {
        boolean isConnects = type.getUnit() == TimeUnit.MILLIS && type.isAdjustedToUTC() && !hasInfinity;
        LogicalType counting =
                isConnects ? LogicalType.CONNECT_TIMESTAMP : timestamp(type.getUnit(), type.isAdjustedToUTC());
        LoadedType general = LoadedType.ofJava(ConnectTypes.builder(counting), isOptional, TimeTypes::countOrInfinity);
        return new LoadedType(general.schema(), value -> {
            if (isInfinite(value)) {
                return general.toConnect().apply(value);
            }
            return isConnects ? new Date((Long) value) : value;
        });
    }

    private static Object countOrInfinity(Object count) {
        if (isInfinite(count)) {
            return ((Number) count).longValue() < 0 ? Times.NEGATIVE_INFINITY : Times.INFINITY;
        }
        return count;
    }

    /** The timestamp of Impala and Spark: nanoseconds of the day, and a Julian day. */
    private static Instant int96(Object value) {
        ByteBuffer bytes = littleEndian(value);
        Instant moment =
                Instant.EPOCH.plusNanos(bytes.getLong()).plus(bytes.getInt() - JULIAN_EPOCH_DAY, ChronoUnit.DAYS);
        // Spark counts microseconds in 64 bits, and its sum for the Julian day overflows in the last years.
        return moment.isBefore(MICROS_MIN) ? moment.plus(MICROS_MAX).plus(MICROS_MAX) : moment;
    }

    private static String interval(Object value) {
        ByteBuffer bytes = littleEndian(value);
        long months = Integer.toUnsignedLong(bytes.getInt());
        long days = Integer.toUnsignedLong(bytes.getInt());
        return "P" + months + "M" + days + "D"
                + Duration.ofMillis(Integer.toUnsignedLong(bytes.getInt()))
                        .toString()
                        .substring(1);
    }

    private static ByteBuffer littleEndian(Object value) {
        return ByteBuffer.wrap(((Binary) value).getBytes()).order(ByteOrder.LITTLE_ENDIAN);
    }
}
