package dev.millrace.streams.record.stored;

import dev.millrace.rows.binary.BinaryOutput;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.OffsetTime;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes values of one class so that their unsigned bytes sort as SQL sorts the values. Values that SQL takes for equal, such as 1.0 and
 * 1.00, have equal bytes, and the bytes of one value never begin those of another. Text sorts by code points.
 */
public final class SortKeys {

    private static final int TYPICAL_BYTES = 32;
    private static final int FIRST = 0;
    private static final int VALUE = 1;
    private static final int LAST = 2;

    private SortKeys() {}

    public static byte[] of(@Nullable Object value) {
        var out = new BinaryOutput(TYPICAL_BYTES);
        write(value, out);
        return out.toBytes();
    }

    public static byte[] of(@Nullable Object[] row, int[] columns) {
        var out = new BinaryOutput(TYPICAL_BYTES);
        for (int column : columns) {
            write(row[column], out);
        }
        return out.toBytes();
    }

    /** Takes the bytes of some values, and returns those of the list of these values. */
    public static byte[] asList(byte[] values) {
        byte[] list = new byte[values.length + 2];
        list[0] = VALUE;
        System.arraycopy(values, 0, list, 1, values.length);
        list[list.length - 1] = FIRST;
        return list;
    }

    @SuppressWarnings("unchecked")
    public static int compare(Object one, Object other) {
        return one instanceof Number || one instanceof Temporal
                ? ((Comparable<Object>) one).compareTo(other)
                : Arrays.compareUnsigned(of(one), of(other));
    }

    public static void write(@Nullable Object value, boolean descending, boolean nullsFirst, BinaryOutput out) {
        if (value == null) {
            out.writeByte(nullsFirst ? FIRST : LAST);
        } else if (descending) {
            out.writeByte(VALUE);
            writeInverted(value, out);
        } else {
            write(value, out);
        }
    }

    /** Writes a value for an ascending order with nulls last. */
    public static void write(@Nullable Object value, BinaryOutput out) {
        out.writeByte(value == null ? LAST : VALUE);
        if (value instanceof Long number) {
            OrderedNumbers.write(number, out);
        } else if (value instanceof String text) {
            writeBytes(text.getBytes(StandardCharsets.UTF_8), out);
        } else if (value instanceof BigDecimal decimal) {
            writeDecimal(decimal, out);
        } else if (value instanceof Double || value instanceof Float) {
            long bits = Double.doubleToLongBits(((Number) value).doubleValue() + 0.0); // The sum is never -0.
            OrderedNumbers.write(bits < 0 ? bits ^ Long.MAX_VALUE : bits, out);
        } else if (value instanceof byte[] bytes) {
            writeBytes(bytes, out);
        } else if (value instanceof OffsetTime time) {
            long offsetSeconds = time.getOffset().getTotalSeconds();
            OrderedNumbers.write(
                    time.getLong(ChronoField.NANO_OF_DAY)
                            - Duration.ofSeconds(offsetSeconds).toNanos(),
                    out);
            OrderedNumbers.write(-offsetSeconds, out);
        } else if (value != null) {
            // The stored forms of booleans and of the other times are in order.
            Optional<ScalarForm<?>> scalar = StoredWriter.SCALARS.get(value.getClass());
            if (scalar.isPresent()) {
                scalar.get().write(value, out);
            } else {
                writeItems(value instanceof Map<?, ?> fields ? fields.values() : (List<?>) value, out);
            }
        }
    }

    private static void writeItems(Collection<?> items, BinaryOutput out) {
        items.forEach(item -> write(item, out));
        out.writeByte(FIRST);
    }

    /** Ends with a 0, and writes the bytes 0 and 1 as two. */
    private static void writeBytes(byte[] bytes, BinaryOutput out) {
        for (byte each : bytes) {
            if (each == 0 || each == 1) {
                out.writeByte(1);
            }
            out.writeByte(each);
        }
        out.writeByte(0);
    }

    private static void writeDecimal(BigDecimal decimal, BinaryOutput out) {
        out.writeByte(decimal.signum() + 1);
        if (decimal.signum() < 0) {
            writeInverted(decimal.negate(), out);
        } else if (decimal.signum() > 0) {
            OrderedNumbers.write((long) decimal.precision() - decimal.scale(), out);
            writeBytes(
                    decimal.stripTrailingZeros().unscaledValue().toString().getBytes(StandardCharsets.US_ASCII), out);
        }
    }

    private static void writeInverted(Object value, BinaryOutput out) {
        for (byte each : of(value)) {
            out.writeByte(~each);
        }
    }
}
