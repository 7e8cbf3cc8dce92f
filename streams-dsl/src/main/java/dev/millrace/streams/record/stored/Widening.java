package dev.millrace.streams.record.stored;

import java.math.BigDecimal;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/** Converts a stored number to the type that its component has today, if the value stays the same. */
final class Widening {

    private static final long EXACT_DOUBLE_MAX = 1L << 53;

    private Widening() {}

    static boolean isIntegral(Class<?> type) {
        return type == Long.class || type == Integer.class || type == Short.class || type == Byte.class;
    }

    /** Returns the value as the type, or null if it does not fit. */
    static @Nullable Object to(Class<?> type, Object value) {
        if (isIntegral(value.getClass())) {
            return whole(type, ((Number) value).longValue());
        } else if (value instanceof Float single && type == Double.class) {
            return single.doubleValue();
        }
        return value instanceof BigInteger big && type == BigDecimal.class ? new BigDecimal(big) : null;
    }

    static @Nullable Object whole(Class<?> type, long value) {
        if (type == Long.class || type == long.class) {
            return value;
        } else if ((type == Integer.class || type == int.class) && value == (int) value) {
            return (int) value;
        } else if ((type == Short.class || type == short.class) && value == (short) value) {
            return (short) value;
        } else if ((type == Byte.class || type == byte.class) && value == (byte) value) {
            return (byte) value;
        } else if (type == Double.class && value >= -EXACT_DOUBLE_MAX && value <= EXACT_DOUBLE_MAX) {
            return (double) value;
        } else if (type == BigInteger.class) {
            return BigInteger.valueOf(value);
        }
        return type == BigDecimal.class ? BigDecimal.valueOf(value) : null;
    }
}
