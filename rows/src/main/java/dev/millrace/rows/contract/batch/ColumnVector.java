package dev.millrace.rows.contract.batch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Date;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The values of one column of a {@link RowBatch}. All types share this class, so that each call on a column has one target. One thread at a time. */
@SuppressWarnings("JavaUtilDate") // Connect's class for dates and times.
public final class ColumnVector {
    /** A long holds each number with so many digits. */
    private static final int DECIMAL_DIGITS_MAX = 18;

    static final long DAY_MS = 86_400_000;

    /** The bytes grow to their expected size at once, but a long first value must not reserve more than this. */
    private static final int EXPECTED_BYTES_MAX = 128 << 10;

    private final VectorType type;
    private final int scale;

    /** A range of bytes has its start in the high half, and its length in the low one. */
    private long[] values;

    private boolean[] nulls;
    private byte[] bytes = {};
    private int usedBytes;

    /** @param scale the digits after the point of a decimal; otherwise 0 */
    public ColumnVector(VectorType type, int scale, int capacity) {
        this.type = type;
        this.scale = scale;
        this.values = new long[capacity];
        this.nulls = new boolean[capacity];
    }

    public VectorType type() {
        return type;
    }

    public int scale() {
        return scale;
    }

    public boolean isNull(int row) {
        return nulls[row];
    }

    /** Returns 0 for null. */
    public long getLong(int row) {
        return values[row];
    }

    /** Returns the array that has all ranges. */
    public byte[] bytes() {
        return bytes;
    }

    public int usedBytes() {
        return usedBytes;
    }

    public int start(int row) {
        return (int) (values[row] >>> Integer.SIZE);
    }

    /** Returns 0 for null. */
    public int length(int row) {
        return (int) values[row];
    }

    public byte[] copyOfBytes(int row) {
        return Arrays.copyOfRange(bytes, start(row), start(row) + length(row));
    }

    public boolean hasNull(int rows) {
        for (int row = 0; row < rows; row++) {
            if (nulls[row]) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the first rows have no number outside a range, which must include 0. */
    public boolean isWithin(int rows, long min, long max) {
        for (int row = 0; row < rows; row++) {
            if (values[row] < min || values[row] > max) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether no number of the first rows has more digits. */
    public boolean fitsPrecision(int rows, int digits) {
        if (digits > DECIMAL_DIGITS_MAX) {
            return true;
        }
        long max = BigDecimal.ONE.movePointRight(digits).longValue() - 1;
        return isWithin(rows, -max, max);
    }

    /** Returns a value as an object of the class that Connect has for it. */
    public @Nullable Object get(int row) {
        if (nulls[row]) {
            return null;
        }
        long value = values[row];
        return switch (type) {
            case BOOLEAN -> Boolean.valueOf(value != 0);
            case INT8 -> Byte.valueOf((byte) value);
            case INT16 -> Short.valueOf((short) value);
            case INT32 -> Integer.valueOf((int) value);
            case INT64 -> Long.valueOf(value);
            case FLOAT32 -> Float.valueOf(Float.intBitsToFloat((int) value));
            case FLOAT64 -> Double.valueOf(Double.longBitsToDouble(value));
            case DECIMAL -> BigDecimal.valueOf(value, scale);
            case DATE -> new Date(value * DAY_MS);
            case TIME, TIMESTAMP -> new Date(value);
            case STRING -> new String(bytes, start(row), length(row), UTF_8);
            case BYTES -> copyOfBytes(row);
        };
    }

    /** Reverses {@link #get}. Returns false for a value that would not come back as it is. */
    public boolean set(int row, @Nullable Object value) {
        if (value == null) {
            setNull(row);
            return true;
        }
        return switch (type) {
            case BOOLEAN -> value instanceof Boolean flag && setLong(row, flag ? 1 : 0);
            case INT8 -> value instanceof Byte number && setLong(row, number);
            case INT16 -> value instanceof Short number && setLong(row, number);
            case INT32 -> value instanceof Integer number && setLong(row, number);
            case INT64 -> value instanceof Long number && setLong(row, number);
            case FLOAT32 -> value instanceof Float number && setLong(row, Float.floatToRawIntBits(number));
            case FLOAT64 -> value instanceof Double number && setLong(row, Double.doubleToRawLongBits(number));
            case DECIMAL ->
                value instanceof BigDecimal number
                        && number.scale() == scale
                        && number.precision() <= DECIMAL_DIGITS_MAX
                        && setLong(row, number.scaleByPowerOfTen(scale).longValue());
            case DATE ->
                value instanceof Date day && day.getTime() % DAY_MS == 0 && setLong(row, day.getTime() / DAY_MS);
            case TIME, TIMESTAMP -> value instanceof Date time && setLong(row, time.getTime());
            case STRING -> value instanceof String text && setText(row, text);
            case BYTES -> {
                if (value instanceof byte[] own) {
                    setBytes(row, own, 0, own.length);
                }
                yield value instanceof byte[];
            }
        };
    }

    /** The JDK writes a question mark for half a surrogate pair. */
    private boolean setText(int row, String text) {
        byte[] encoded = text.getBytes(UTF_8);
        setBytes(row, encoded, 0, encoded.length);
        for (byte each : encoded) {
            if (each == '?') {
                return text.equals(new String(encoded, UTF_8));
            }
        }
        return true;
    }

    public void setNull(int row) {
        values[row] = 0;
        nulls[row] = true;
    }

    /** Returns false for a value beyond the type's range. */
    public boolean setLong(int row, long value) {
        values[row] = value;
        nulls[row] = false;
        return type.holds(value);
    }

    /** Copies a value. The caller has checked that a text is UTF-8. */
    public void setBytes(int row, byte[] source, int start, int length) {
        if (length > bytes.length - usedBytes) {
            int needed = Math.addExact(usedBytes, length);
            int expected = (int) Math.min(EXPECTED_BYTES_MAX, (long) needed * values.length / (row + 1));
            bytes = Arrays.copyOf(bytes, Math.max(Math.max(needed, expected), 2 * bytes.length));
        }
        System.arraycopy(source, start, bytes, usedBytes, length);
        setRange(row, usedBytes, length);
    }

    /** Lets new values overwrite the bytes of all rows. No slice may be in use. */
    public void clear() {
        usedBytes = 0;
    }

    /** Takes the array of all values that {@link #setRange} names, without a copy. */
    public void share(byte[] array) {
        bytes = array;
    }

    public void setRange(int row, int start, int length) {
        values[row] = ((long) start << Integer.SIZE) | length;
        nulls[row] = false;
        usedBytes += length;
    }

    /** Returns some rows for reading. Their bytes are not copied. */
    public ColumnVector slice(int from, int to) {
        return pick(IntStream.range(from, to).toArray());
    }

    /** Returns the rows with these indexes for reading. Their bytes are not copied. */
    ColumnVector pick(int[] rows) {
        var part = new ColumnVector(type, scale, rows.length);
        part.bytes = bytes;
        for (int at = 0; at < rows.length; at++) {
            part.values[at] = values[rows[at]];
            part.nulls[at] = nulls[rows[at]];
            part.usedBytes += type.hasBytes() ? length(rows[at]) : 0;
        }
        return part;
    }

    /** Returns whether a row has the same value as a row of another column of this type. */
    public boolean isEqual(int row, ColumnVector other, int otherRow) {
        if (!type.hasBytes() || nulls[row] || other.nulls[otherRow]) {
            return nulls[row] == other.nulls[otherRow] && values[row] == other.values[otherRow];
        }
        int otherStart = other.start(otherRow);
        return Arrays.equals(
                bytes,
                start(row),
                start(row) + length(row),
                other.bytes,
                otherStart,
                otherStart + other.length(otherRow));
    }

    void resize(int capacity) {
        values = Arrays.copyOf(values, capacity);
        nulls = Arrays.copyOf(nulls, capacity);
    }
}
