package dev.millrace.rows.type;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.value.Times;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;

/** Converts the logical types that count days or parts of a second. Times without a zone are in UTC. */
final class TimeCounts {
    /** Debezium's timestamps infinity and -infinity; it sends the extremes of int64 where these overflow. */
    private static final long INFINITY = 9_223_372_036_825_200_000L;

    private static final long NEGATIVE_INFINITY = -9_223_372_036_832_400_000L;
    private static final long INFINITE_DAY = LocalDate.of(5_877_611, 6, 21).toEpochDay();
    private static final long NEGATIVE_INFINITE_DAY =
            LocalDate.of(-5_877_611, 6, 22).toEpochDay();

    private TimeCounts() {}

    static Object toJava(LogicalType type, long count) throws ValueException {
        if (hasInfinity(type) && isInfinite(type, count)) {
            return count > 0 ? Times.INFINITY : Times.NEGATIVE_INFINITY;
        }
        ChronoUnit unit = unit(type);
        try {
            return switch (type.valueType()) {
                case DATE -> LocalDate.ofEpochDay(count);
                case TIME -> LocalTime.ofNanoOfDay(Duration.of(count, unit).toNanos());
                case DURATION -> Duration.of(count, unit);
                case TIMESTAMP -> Instant.EPOCH.plus(count, unit);
                default -> LocalDateTime.ofInstant(Instant.EPOCH.plus(count, unit), ZoneOffset.UTC);
            };
        } catch (DateTimeException | ArithmeticException e) {
            throw new ValueException(
                    type.valueType() == ValueType.TIME ? "is no time of day from 00:00 to before 24:00" : "is no date");
        }
    }

    /** Returns an {@code Integer} or a {@code Long}, as the type's carrier requires. */
    static Object toCount(LogicalType type, Object value) throws ValueException {
        try {
            long count = hasInfinity(type) && Times.isInfinite(value) ? infinity(type, value) : count(type, value);
            if (type.carrier() == ValueType.INT32) {
                return Math.toIntExact(count);
            }
            return count;
        } catch (ArithmeticException e) {
            throw new ValueException("is beyond the range of " + type.schemaName());
        }
    }

    private static long count(LogicalType type, Object value) throws ValueException {
        return switch (type.valueType()) {
            case DATE -> Times.toDate(value, ZoneOffset.UTC).toEpochDay();
            case TIME -> {
                Duration time =
                        Duration.ofNanos(Times.toTime(value, ZoneOffset.UTC).toNanoOfDay());
                yield units(type, time.getSeconds(), time.getNano());
            }
            case DURATION -> {
                Duration duration = Times.toDuration(value);
                yield units(type, duration.getSeconds(), duration.getNano());
            }
            default -> {
                Instant instant = Times.toInstant(value, ZoneOffset.UTC);
                yield units(type, instant.getEpochSecond(), instant.getNano());
            }
        };
    }

    private static long units(LogicalType type, long seconds, int nanos) throws ValueException {
        Times.requireFractionDigits(nanos, type.fractionDigits());
        long nanosPerUnit = unit(type).getDuration().toNanos();
        long unitsPerSecond = 1_000_000_000 / nanosPerUnit;
        // The lowest counts overflow unless the fraction is taken from the next second.
        int borrowed = seconds < 0 && nanos > 0 ? 1 : 0;
        return Math.addExact(
                Math.multiplyExact(seconds + borrowed, unitsPerSecond),
                nanos / nanosPerUnit - borrowed * unitsPerSecond);
    }

    private static ChronoUnit unit(LogicalType type) {
        return switch (type.fractionDigits()) {
            case 3 -> ChronoUnit.MILLIS;
            case 6 -> ChronoUnit.MICROS;
            default -> ChronoUnit.NANOS;
        };
    }

    /** Only Debezium's dates and timestamps have one. */
    private static boolean hasInfinity(LogicalType type) {
        return switch (type.valueType()) {
            case DATE -> type != LogicalType.CONNECT_DATE;
            case TIMESTAMP, LOCAL_TIMESTAMP -> type != LogicalType.CONNECT_TIMESTAMP;
            default -> false;
        };
    }

    private static boolean isInfinite(LogicalType type, long count) {
        return type == LogicalType.DATE
                ? count == INFINITE_DAY || count == NEGATIVE_INFINITE_DAY
                : count == INFINITY || count == NEGATIVE_INFINITY || count == Long.MAX_VALUE || count == Long.MIN_VALUE;
    }

    private static long infinity(LogicalType type, Object text) {
        boolean isNegative = text.toString().startsWith("-");
        if (type == LogicalType.DATE) {
            return isNegative ? NEGATIVE_INFINITE_DAY : INFINITE_DAY;
        }
        return isNegative ? NEGATIVE_INFINITY : INFINITY;
    }
}
