package dev.millrace.sql.expression;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.JsonReader;
import dev.millrace.rows.value.Numbers;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** PostgreSQL's casts. Unlike the conversions of sinks, they round. */
final class Casting {

    private static final MathContext REAL_DIGITS = new MathContext(6, RoundingMode.HALF_EVEN);
    private static final MathContext DOUBLE_DIGITS = new MathContext(15, RoundingMode.HALF_EVEN);

    /** PostgreSQL counts from this year, and rounds a half away from it. */
    private static final int EPOCH_YEAR = 2000;

    private Casting() {}

    /** Returns whether each value is an equal value of the other type. */
    static boolean keepsValue(SqlType from, SqlType to) {
        return (from.hasDaysAndTime() && to.kind() == ValueType.DURATION)
                || isIdentity(
                        Types.isWhole(from) && to.kind() == ValueType.DECIMAL ? Types.widened(from, to.kind()) : from,
                        to);
    }

    /** Returns whether each Java value is one of the other type too. */
    static boolean isIdentity(SqlType from, SqlType to) {
        if (to.equals(Money.TYPE)) {
            return from.equals(to);
        }
        if (from.kind() != to.kind()) {
            return Types.isWhole(to) && Types.widens(from.kind(), to.kind());
        }
        return switch (to.kind()) {
            case DECIMAL ->
                (to.scale() == SqlType.ANY_SCALE || to.scale() == from.scale())
                        && (to.precision() == 0 || (from.precision() > 0 && from.precision() <= to.precision()));
            case ARRAY -> isIdentity(Types.member(from, 0), Types.member(to, 0));
            default -> from.scale() <= to.scale() && from.members().equals(to.members());
        };
    }

    /** Returns the cast, or throws an {@link SqlException} if there is none. */
    static Binding.Unary<Object> of(SqlType from, SqlType to) {
        if (isIdentity(from, to)) {
            return value -> value;
        }
        if (to.equals(Money.TYPE)
                && (from.kind() == ValueType.STRING || Types.widens(from.kind(), ValueType.DECIMAL))) {
            return Money::of;
        } else if (from.equals(Money.TYPE) && to.kind() == ValueType.DECIMAL) {
            return value -> fit(Money.amount((String) value), to);
        } else if (from.equals(Money.TYPE) || to.equals(Money.TYPE)) {
            throw new SqlException(
                    Types.name(from) + " can't be cast to " + Types.name(to) + ": cast it to numeric first");
        }
        if (to.kind() == ValueType.STRING) {
            return from.kind() == ValueType.BOOLEAN ? Object::toString : value -> TextForms.write(value, from);
        }
        if (from.kind() == ValueType.STRING && to.kind() != ValueType.MAP && to.kind() != ValueType.STRUCT) {
            return value -> TextInput.read((String) value, to);
        }
        Binding.Unary<Object> step = step(from, to);
        if (step == null) {
            throw new SqlException(
                    Types.name(from) + " can't be cast to " + Types.name(to) + ": convert it with a function");
        }
        return value -> {
            Object result = step.apply(Operands.open(value, from.kind()));
            return result == null ? null : fit(result, to);
        };
    }

    /** Rounds an {@linkplain Operands operand} to the digits of a type, and checks its range. */
    static Object fit(Object value, SqlType type) throws ValueException {
        Object rounded = value;
        if (value instanceof BigDecimal number && type.scale() != SqlType.ANY_SCALE) {
            BigDecimal scaled = number.setScale(type.scale(), RoundingMode.HALF_UP);
            Operands.requireRange(type.precision() == 0 || scaled.precision() <= type.precision());
            rounded = scaled;
        } else if (value instanceof Interval interval && type.kind() == ValueType.DURATION) {
            Duration length = interval.toDuration();
            rounded = length.plusNanos(rounding(length.toNanosPart(), type, length.isNegative()));
        } else if (value instanceof LocalDateTime time) {
            boolean stays = type.kind() == ValueType.DATE || Operands.isInfinite(time);
            rounded = stays
                    ? time
                    : time.plusNanos(rounding(time.get(ChronoField.NANO_OF_SECOND), type, time.getYear() < EPOCH_YEAR));
        } else if (value instanceof Temporal time) {
            long nanos = time.getLong(ChronoField.NANO_OF_DAY);
            rounded = time.with(ChronoField.NANO_OF_DAY, nanos + rounding(nanos, type, false));
        }
        return Operands.close(rounded, type.kind());
    }

    private static long rounding(long nanos, SqlType type, boolean halfDown) {
        long unit = (long) Math.pow(10, Math.max(0, 9 - type.scale()));
        long rest = nanos % unit;
        return 2 * rest < unit + (halfDown ? 1 : 0) ? -rest : unit - rest;
    }

    private static Binding.@Nullable Unary<Object> step(SqlType from, SqlType to) {
        ValueType source = from.kind();
        boolean isNumber = Types.widens(source, ValueType.FLOAT64);
        if (source == ValueType.JSON
                && (to.kind() == ValueType.BOOLEAN || Types.widens(to.kind(), ValueType.FLOAT64))) {
            return value -> ofJson(JsonReader.read((String) value), to);
        }
        return switch (to.kind()) {
            case BOOLEAN -> Types.isWhole(from) ? value -> (Long) value != 0 : null;
            case INT8, INT16, INT32, INT64 -> isNumber || source == ValueType.BOOLEAN ? Casting::whole : null;
            case DECIMAL -> isNumber ? value -> decimal(value, source) : null;
            case FLOAT32, FLOAT64 ->
                isNumber ? value -> value instanceof BigDecimal ? TextInput.read(value.toString(), to) : value : null;
            case DATE, LOCAL_TIMESTAMP, TIMESTAMP -> Types.widens(source, ValueType.TIMESTAMP) ? value -> value : null;
            case TIME, TIME_WITH_ZONE ->
                Types.hasSeconds(source) || source == ValueType.INTERVAL ? value -> timeOfDay(value, to.kind()) : null;
            case DURATION, INTERVAL ->
                source == ValueType.TIME || Types.widens(source, ValueType.INTERVAL) ? Interval::of : null;
            case ARRAY -> source == ValueType.ARRAY ? each(of(Types.member(from, 0), Types.member(to, 0))) : null;
            default -> null;
        };
    }

    private static @Nullable Object ofJson(@Nullable Object value, SqlType to) throws ValueException {
        if (value instanceof Number && to.kind() != ValueType.BOOLEAN) {
            return of(SqlType.of(ValueType.DECIMAL), to).apply(Numbers.toDecimal(value));
        }
        Operands.require(
                value == null || (value instanceof Boolean && to.kind() == ValueType.BOOLEAN),
                "is JSON of another type");
        return value;
    }

    static long whole(Object value) throws ValueException {
        if (value instanceof Double number) {
            Operands.requireRange(number >= -0x1p63 && number < 0x1p63);
            return (long) Math.rint(number);
        }
        return value instanceof Long number
                ? number
                : Numbers.toDecimal(value).setScale(0, RoundingMode.HALF_UP).longValueExact();
    }

    private static BigDecimal decimal(Object value, ValueType kind) throws ValueException {
        return value instanceof Double number && Double.isFinite(number)
                ? new BigDecimal(number, kind == ValueType.FLOAT32 ? REAL_DIGITS : DOUBLE_DIGITS).stripTrailingZeros()
                : Numbers.toDecimal(value);
    }

    static @Nullable Object timeOfDay(Object value, ValueType kind) {
        if (value instanceof LocalDateTime stamp && Operands.isInfinite(stamp)) {
            return null;
        }
        Temporal time =
                value instanceof Interval interval ? LocalTime.MIDNIGHT.plus(interval.time()) : (Temporal) value;
        ZoneOffset offset = time.isSupported(ChronoField.OFFSET_SECONDS) ? ZoneOffset.from(time) : ZoneOffset.UTC;
        return kind == ValueType.TIME
                ? LocalTime.from(time)
                : LocalTime.from(time).atOffset(offset);
    }

    /** Returns a function of arrays that converts each element. */
    static Binding.Unary<Object> each(Binding.Unary<Object> conversion) {
        return array -> {
            List<@Nullable Object> converted = new ArrayList<>();
            for (Object element : (List<?>) array) {
                converted.add(element == null ? null : conversion.apply(element));
            }
            return converted;
        };
    }
}
