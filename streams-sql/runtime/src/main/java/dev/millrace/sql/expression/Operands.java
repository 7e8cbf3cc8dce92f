package dev.millrace.sql.expression;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.Numbers;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.streams.plan.relation.AggregateCall;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/**
 * Lets one body serve related types. It sees each float as a {@code Double}, each date or timestamp as a {@code LocalDateTime} in UTC,
 * and each interval as an {@link Interval}.
 */
final class Operands {

    /** The most characters or elements that a function may add to a value. */
    private static final int GROWTH_MAX = 1 << 20;

    /** The most characters or elements of a computed value. Each level of a query could double it. */
    private static final int SIZE_MAX = AggregateCall.TEXT_LENGTH_MAX;

    private static final LocalDate FIRST_DAY = LocalDate.of(-4713, 11, 24);
    private static final int DATE_YEAR_MAX = 5_874_897;
    private static final int TIMESTAMP_YEAR_MAX = 294_276;

    private Operands() {}

    static Evaluator opening(Evaluator operand, SqlType type) {
        ValueType kind = type.kind();
        Evaluator opened = row -> {
            Object value = operand.evaluate(row);
            return value == null ? null : open(value, kind);
        };
        return switch (kind) {
            case FLOAT32, DATE, TIMESTAMP, DURATION, INTERVAL -> Evaluators.folded(opened, operand);
            case DECIMAL -> type.scale() < 0 ? Evaluators.folded(opened, operand) : operand;
            default -> operand;
        };
    }

    static Object open(Object value, ValueType kind) {
        return switch (kind) {
            case FLOAT32 -> ((Number) value).doubleValue();
            case DECIMAL -> Decimals.plain((BigDecimal) value);
            case DATE -> value.equals(LocalDate.MAX) ? LocalDateTime.MAX : ((LocalDate) value).atStartOfDay();
            case TIMESTAMP -> local((Instant) value);
            case DURATION, INTERVAL -> Interval.of(value);
            default -> value;
        };
    }

    /** Gives a result the class of its type, and checks its range. */
    static Object close(Object value, ValueType kind) throws ValueException {
        return switch (kind) {
            case INT8, INT16, INT32, INT64 -> {
                long number = ((Number) value).longValue();
                requireRange(wrapped(number, kind) == number);
                yield value instanceof Long ? value : Long.valueOf(number);
            }
            case FLOAT32 -> {
                double wide = ((Number) value).doubleValue();
                float narrow = ((Number) value).floatValue();
                requireRange(Float.isInfinite(narrow) == Double.isInfinite(wide) && (narrow != 0 || wide == 0));
                yield narrow;
            }
            case FLOAT64 -> value instanceof Double ? value : Double.valueOf(((Number) value).doubleValue());
            case DECIMAL -> Decimals.plain(Numbers.toDecimal(value));
            case DATE, LOCAL_TIMESTAMP, TIMESTAMP ->
                value instanceof LocalDateTime time ? closeTime(time, kind) : value;
            case DURATION -> value instanceof Interval interval ? interval.toDuration() : value;
            case INTERVAL -> value instanceof Interval interval ? interval.toIso() : value;

            default -> value;
        };
    }

    /** Drops the bits that a type of integer lacks. */
    static long wrapped(long number, ValueType kind) {
        return switch (kind) {
            case INT8 -> (byte) number;
            case INT16 -> (short) number;
            case INT32 -> (int) number;
            default -> number;
        };
    }

    static boolean isInfinite(LocalDateTime time) {
        return time.equals(LocalDateTime.MAX) || time.equals(LocalDateTime.MIN);
    }

    static void requireRange(boolean holds) {
        if (!holds) {
            throw new ArithmeticException();
        }
    }

    static void require(boolean holds, String otherwise, String remedy) throws ValueException {
        if (!holds) {
            throw new ValueException(otherwise).withRemedy(remedy);
        }
    }

    /** @param otherwise the reason, as {@link ValueException} takes it */
    static void require(boolean holds, Object otherwise) throws ValueException {
        if (!holds) {
            throw new ValueException(otherwise);
        }
    }

    static void requireGrowth(long added) throws ValueException {
        require(added <= GROWTH_MAX, "adds more than " + GROWTH_MAX + " characters or elements");
    }

    static void requireSize(long size) throws ValueException {
        require(size <= SIZE_MAX, "makes a value of more than " + SIZE_MAX + " characters or elements");
    }

    private static LocalDateTime local(Instant time) {
        if (time.equals(Instant.MAX) || time.equals(Instant.MIN)) {
            return time.equals(Instant.MAX) ? LocalDateTime.MAX : LocalDateTime.MIN;
        }
        return LocalDateTime.ofEpochSecond(time.getEpochSecond(), time.getNano(), ZoneOffset.UTC);
    }

    private static Object closeTime(LocalDateTime time, ValueType kind) {
        int yearMax = kind == ValueType.DATE ? DATE_YEAR_MAX : TIMESTAMP_YEAR_MAX;
        requireRange(isInfinite(time)
                || (time.getYear() <= yearMax && !time.toLocalDate().isBefore(FIRST_DAY)));
        if (kind != ValueType.TIMESTAMP) {
            return kind == ValueType.DATE ? time.toLocalDate() : time;
        }
        Instant infinity = time.getYear() > 0 ? Instant.MAX : Instant.MIN;
        return isInfinite(time) ? infinity : time.toInstant(ZoneOffset.UTC);
    }
}
