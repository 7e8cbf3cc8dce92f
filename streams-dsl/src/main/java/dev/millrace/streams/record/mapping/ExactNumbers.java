package dev.millrace.streams.record.mapping;

import dev.millrace.streams.record.UnfitValueException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Converts numbers and their text to a type of number, or fails if that would change them. */
final class ExactNumbers {

    /** PostgreSQL's limits, the widest of the databases. */
    private static final int WHOLE_DIGITS_MAX = 131_072;

    private static final int SCALE_MAX = 16_383;
    /** Any decimal of so many digits reads the same after it was a double of normal size. */
    private static final int DOUBLE_DIGITS = 15;

    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");

    private ExactNumbers() {}

    static long toWhole(Object value, long min, long max) {
        try {
            long whole = value instanceof Long || value instanceof Integer
                    ? ((Number) value).longValue()
                    : toDecimal(value).longValueExact();
            if (whole < min || whole > max) {
                throw notWhole(min, max, null);
            }
            return whole;
        } catch (ArithmeticException e) {
            throw notWhole(min, max, e);
        }
    }

    static BigInteger toBigInteger(Object value) {
        try {
            return toDecimal(value).toBigIntegerExact();
        } catch (ArithmeticException e) {
            throw new UnfitValueException("the number has a fraction: use BigDecimal", e);
        }
    }

    static BigDecimal toDecimal(Object value) {
        BigDecimal decimal = parse(value);
        if (decimal.scale() > SCALE_MAX || (long) decimal.precision() - decimal.scale() > WHOLE_DIGITS_MAX) {
            throw new UnfitValueException("the number has more than " + WHOLE_DIGITS_MAX
                    + " digits before its point or " + SCALE_MAX + " after it");
        }
        return decimal;
    }

    static double toDouble(Object value) {
        if (value instanceof Float || isNotFinite(value)) {
            return Double.parseDouble(value.toString()); // The float 9.8 is 9.8.
        }
        BigDecimal decimal = toDecimal(value);
        double near = decimal.doubleValue();
        boolean safe =
                decimal.precision() <= DOUBLE_DIGITS && Math.abs(near) >= Double.MIN_NORMAL && Double.isFinite(near);
        if (!safe) {
            requireSame(decimal, near, Double.toString(near), "double");
        }
        return isNegativeZero(decimal, value) ? -0.0 : near;
    }

    static float toFloat(Object value) {
        if (isNotFinite(value)) {
            return Float.parseFloat(value.toString());
        }
        BigDecimal decimal = toDecimal(value);
        float near = decimal.floatValue();
        requireSame(decimal, near, Float.toString(near), "float");
        return isNegativeZero(decimal, value) ? -0.0f : near;
    }

    private static BigDecimal parse(Object value) {
        if (value instanceof BigDecimal decimal) {
            return decimal;
        } else if (value instanceof Long || value instanceof Integer) {
            return BigDecimal.valueOf(((Number) value).longValue());
        } else if (value instanceof Map<?, ?> struct) {
            return ofVariableScale(struct);
        }
        String text = value instanceof Number || value instanceof String
                ? value.toString().strip()
                : "";
        try {
            if (text.length() <= WHOLE_DIGITS_MAX + SCALE_MAX + 2) {
                return new BigDecimal(text);
            }
        } catch (NumberFormatException e) {
            throw Conversions.mismatch(value, "a finite number"); // The cause would quote the value.
        }
        throw new UnfitValueException("the text is too long for a number");
    }

    /** Reads Debezium's VariableScaleDecimal, which JSON without a schema has as an object. */
    static BigDecimal ofVariableScale(Map<?, ?> struct) {
        Object scale = struct.get(LogicalTypes.SCALE);
        Object digits = struct.get(LogicalTypes.UNSCALED);
        if (scale == null || digits == null || struct.size() != 2) {
            throw Conversions.mismatch(struct, "a number");
        }
        return ofDigits(Conversions.toBytes(digits), (int) toWhole(scale, Integer.MIN_VALUE, Integer.MAX_VALUE));
    }

    static BigDecimal ofDigits(byte[] digits, int scale) {
        if (digits.length == 0) {
            throw new UnfitValueException("the decimal has no digits");
        }
        return toDecimal(new BigDecimal(new BigInteger(digits), scale));
    }

    /** A number is kept if it reads the same afterwards, in its shortest form or with its own number of digits. */
    private static void requireSame(BigDecimal given, double near, String shortest, String type) {
        if (!Double.isFinite(near)
                || (new BigDecimal(shortest).compareTo(given) != 0
                        && new BigDecimal(near)
                                        .round(new MathContext(given.precision()))
                                        .compareTo(given)
                                != 0)) {
            throw new UnfitValueException("the number has digits that a " + type + " would lose: use BigDecimal");
        }
    }

    private static boolean isNotFinite(Object value) {
        return value instanceof Double number
                ? !Double.isFinite(number)
                : value instanceof String && NOT_FINITE.contains(value);
    }

    private static boolean isNegativeZero(BigDecimal decimal, Object value) {
        return decimal.signum() == 0 && value.toString().strip().startsWith("-");
    }

    private static UnfitValueException notWhole(long min, long max, @Nullable Throwable cause) {
        return new UnfitValueException(
                "the value is not a whole number from " + min + " to " + max + ": use a wider type, or BigDecimal",
                cause);
    }
}
