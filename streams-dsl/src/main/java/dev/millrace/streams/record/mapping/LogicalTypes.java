package dev.millrace.streams.record.mapping;

import dev.millrace.streams.record.BinaryInput;
import dev.millrace.streams.record.UnfitValueException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the logical types of Connect, Debezium and Avro from the values that carry them. Types that text carries need no
 * entry, since {@link Conversions} reads their text. A value that does not fit its type's carrier stays as it is: a
 * transform may keep the name of a schema while it changes the type.
 */
public final class LogicalTypes {

    public static final String CONNECT = "org.apache.kafka.connect.data.";
    static final String DEBEZIUM_TIME = "io.debezium.time.";
    public static final String VARIABLE_SCALE_DECIMAL = "io.debezium.data.VariableScaleDecimal";
    public static final String SCALE = "scale";
    static final String UNSCALED = "value";

    /** Debezium's numbers for PostgreSQL's infinity. It sends the extremes of int64 where they overflow. */
    private static final Set<Long> INFINITE_TIMES =
            Set.of(9_223_372_036_825_200_000L, -9_223_372_036_832_400_000L, Long.MAX_VALUE, Long.MIN_VALUE);

    private static final Set<Long> INFINITE_DAYS = Set.of(
            LocalDate.of(5_877_611, 6, 21).toEpochDay(),
            LocalDate.of(-5_877_611, 6, 22).toEpochDay());

    private LogicalTypes() {}

    /**
     * Returns the decoder of a logical type; for an unknown name, the identity.
     *
     * @param versioned whether the schema has a version. Debezium's timestamps have one, and no zone
     * @param scale the scale of a decimal
     */
    public static UnaryOperator<Object> decoder(String name, boolean versioned, @Nullable Object scale) {
        return switch (name) {
            case CONNECT + "Decimal", "decimal" -> decimal(scale);
            case VARIABLE_SCALE_DECIMAL ->
                value -> value instanceof Map<?, ?> struct ? ExactNumbers.ofVariableScale(struct) : value;
            case CONNECT + "Date", "date" -> count(LocalDate::ofEpochDay);
            case DEBEZIUM_TIME + "Date" ->
                count(days -> INFINITE_DAYS.contains(days) ? infinity(days) : LocalDate.ofEpochDay(days));
            case CONNECT + "Time", DEBEZIUM_TIME + "Time", "time-millis" -> time(ChronoUnit.MILLIS);
            case DEBEZIUM_TIME + "MicroTime", "time-micros" -> time(ChronoUnit.MICROS);
            case DEBEZIUM_TIME + "NanoTime" -> time(ChronoUnit.NANOS);
            case CONNECT + "Timestamp", "timestamp-millis" -> count(Instant::ofEpochMilli);
            case "timestamp-micros" -> timestamp(ChronoUnit.MICROS, false);
            case "timestamp-nanos" -> timestamp(ChronoUnit.NANOS, false);
            case "local-timestamp-millis" -> timestamp(ChronoUnit.MILLIS, true);
            case "local-timestamp-micros" -> timestamp(ChronoUnit.MICROS, true);
            case "local-timestamp-nanos" -> timestamp(ChronoUnit.NANOS, true);
            case DEBEZIUM_TIME + "Timestamp" -> timestamp(ChronoUnit.MILLIS, versioned);
            case DEBEZIUM_TIME + "MicroTimestamp" -> timestamp(ChronoUnit.MICROS, versioned);
            case DEBEZIUM_TIME + "NanoTimestamp" -> timestamp(ChronoUnit.NANOS, versioned);
            case DEBEZIUM_TIME + "MicroDuration" -> count(micros -> Duration.of(micros, ChronoUnit.MICROS));
            case DEBEZIUM_TIME + "NanoDuration" -> count(Duration::ofNanos);
            case DEBEZIUM_TIME + "IsoDate", DEBEZIUM_TIME + "IsoTime", DEBEZIUM_TIME + "IsoTimestamp" ->
                LogicalTypes::withoutZ;
            case "io.debezium.data.Bits" -> LogicalTypes::reversed;
            case "uuid" -> LogicalTypes::uuid;
            case "big-decimal" -> LogicalTypes::bigDecimal;
            default -> UnaryOperator.identity();
        };
    }

    private static UnaryOperator<Object> decimal(@Nullable Object scale) {
        int digits = scale == null ? 0 : (int) ExactNumbers.toWhole(scale, Integer.MIN_VALUE, Integer.MAX_VALUE);
        return value -> value instanceof byte[] bytes ? ExactNumbers.ofDigits(bytes, digits) : value;
    }

    private static UnaryOperator<Object> time(ChronoUnit unit) {
        return count(count -> LocalTime.ofNanoOfDay(Duration.of(count, unit).toNanos()));
    }

    private static UnaryOperator<Object> timestamp(ChronoUnit unit, boolean local) {
        return count(count -> {
            if ((count > Long.MAX_VALUE / 2 || count < Long.MIN_VALUE / 2) && INFINITE_TIMES.contains(count)) {
                return infinity(count);
            }
            Instant instant = Instant.EPOCH.plus(count, unit);
            return local ? LocalDateTime.ofInstant(instant, ZoneOffset.UTC) : instant;
        });
    }

    private static UnaryOperator<Object> count(LongFunction<Object> decoder) {
        return value -> {
            try {
                return value instanceof Long || value instanceof Integer
                        ? decoder.apply(((Number) value).longValue())
                        : value;
            } catch (DateTimeException | ArithmeticException e) {
                throw new UnfitValueException("the date or time is beyond the range of its Java type");
            }
        };
    }

    private static String infinity(long count) {
        return count > 0 ? "infinity" : "-infinity";
    }

    private static Object withoutZ(Object value) {
        return value instanceof String text && text.endsWith("Z") ? text.substring(0, text.length() - 1) : value;
    }

    /** Debezium has the lowest byte first, unlike the databases. */
    private static Object reversed(Object value) {
        if (!(value instanceof byte[] bytes)) {
            return value;
        }
        byte[] reversed = new byte[bytes.length];
        for (int index = 0; index < bytes.length; index++) {
            reversed[index] = bytes[bytes.length - 1 - index];
        }
        return reversed;
    }

    private static Object uuid(Object value) {
        if (value instanceof byte[] bytes && bytes.length == 2 * Long.BYTES) {
            ByteBuffer halves = ByteBuffer.wrap(bytes);
            return new UUID(halves.getLong(), halves.getLong());
        }
        return value;
    }

    private static Object bigDecimal(Object value) {
        if (!(value instanceof byte[] bytes)) {
            return value;
        }
        var parts = new BinaryInput(bytes, 0);
        BigDecimal decimal = ExactNumbers.ofDigits(parts.readBytes(), parts.readInt());
        parts.requireEnd();
        return decimal;
    }
}
