package dev.millrace.connector.jdbc.sql;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The type of a table's column, or of the values that are read from one.
 *
 * @param name as the database declares it, with its sizes; empty for values that are read
 * @param size the most characters, bytes, bits or digits, or 0 without a limit; of an interval, the index of its last field
 *     in {@link #INTERVAL_FIELDS}; of a whole number, its bits including a sign, so 33 for INT UNSIGNED
 * @param scale the digits after the decimal point or after the second
 * @param element the type of an array's elements
 */
public record ColumnType(
        Kind kind,
        String name,
        int size,
        int scale,
        @Nullable ColumnType element) {

    /** The scale of numbers whose decimal point may be anywhere. */
    public static final int ANY_SCALE = Integer.MAX_VALUE;

    /** Connect's decimals need a scale. This one leaves 20 digits before the point in a DECIMAL(38). */
    public static final int UNDECLARED_SCALE = 18;

    public static final List<String> INTERVAL_FIELDS = List.of("YEAR", "MONTH", "DAY", "HOUR", "MINUTE", "SECOND");

    /** The kinds of types whose values are converted and checked alike. */
    public enum Kind {
        WHOLE_NUMBER,
        DECIMAL,
        FLOAT32,
        FLOAT64,
        BOOLEAN,
        TEXT,
        /** Text that the database fills with blanks. */
        PADDED_TEXT,
        BYTES,
        /** Bytes that the database fills with zeros. */
        PADDED_BYTES,
        BITS,
        DATE,
        TIME,
        TIME_WITH_ZONE,
        TIMESTAMP,
        TIMESTAMP_WITH_ZONE,
        INTERVAL,
        ENUM,
        JSON,
        ARRAY,
        /** Written and read as text, of which each value has one spelling. */
        UUID,
        /** The database reads the values from text. */
        OTHER
    }

    public static ColumnType of(Kind kind, String name) {
        return of(kind, name, 0, ANY_SCALE);
    }

    public static ColumnType of(Kind kind, String name, int size, int scale) {
        return new ColumnType(kind, name, size, scale, null);
    }

    public static ColumnType arrayOf(ColumnType element, String name) {
        return new ColumnType(Kind.ARRAY, name, 0, 0, element);
    }

    /** Returns a type of values that are read. Only numbers have sizes, so a longer text is no other type. */
    public static ColumnType read(Kind kind, int size, int scale) {
        return switch (kind) {
            case DECIMAL -> of(kind, "", size, size == 0 ? UNDECLARED_SCALE : scale);
            case WHOLE_NUMBER ->
                size <= Long.SIZE
                        ? of(kind, "", 2 * Integer.highestOneBit(size - 1), 0)
                        : read(
                                Kind.DECIMAL,
                                BigInteger.TWO.pow(size - 1).toString().length(),
                                0);
            case PADDED_TEXT, BITS, INTERVAL, ENUM, UUID, OTHER -> of(Kind.TEXT, "");
            case PADDED_BYTES -> of(Kind.BYTES, "");
            default -> of(kind, "");
        };
    }

    /** Returns the widest type of a kind for values that are read. */
    public static ColumnType read(Kind kind) {
        return read(kind, kind == Kind.WHOLE_NUMBER ? Long.SIZE : 0, 0);
    }

    /** Returns a type that holds a single value that was read. */
    public static ColumnType holding(Object value) {
        if (value instanceof BigDecimal decimal) {
            return of(Kind.DECIMAL, "", 0, Math.max(UNDECLARED_SCALE, decimal.scale()));
        }
        for (Kind kind : Kind.values()) {
            ColumnType type = read(kind);
            if (type.javaClass().isInstance(value)) {
                return type;
            }
        }
        throw new IllegalArgumentException("no kind of column has values of " + value.getClass());
    }

    /** Returns the class of the values that are read. */
    public Class<?> javaClass() {
        return switch (kind) {
            case WHOLE_NUMBER ->
                size == 64 ? Long.class : size == 32 ? Integer.class : size == 16 ? Short.class : Byte.class;
            case DECIMAL -> BigDecimal.class;
            case FLOAT32 -> Float.class;
            case FLOAT64 -> Double.class;
            case BOOLEAN -> Boolean.class;
            case BYTES -> byte[].class;
            case DATE -> LocalDate.class;
            case TIME -> LocalTime.class;
            case TIME_WITH_ZONE -> OffsetTime.class;
            case TIMESTAMP -> LocalDateTime.class;
            case TIMESTAMP_WITH_ZONE -> OffsetDateTime.class;
            case ARRAY -> List.class;
            default -> String.class;
        };
    }

    /** Returns whether a value that was read is of this type without rounding. A column that mixes types has moments with and without a zone. */
    public boolean holds(Object value) {
        if (kind == Kind.DECIMAL && value instanceof BigDecimal decimal && decimal.signum() != 0) {
            return (decimal.scale() <= scale || decimal.stripTrailingZeros().scale() <= scale)
                    && (size == 0 || decimal.precision() - decimal.scale() <= size - scale);
        }
        return javaClass().isInstance(value)
                || (kind == Kind.TIMESTAMP && value instanceof OffsetDateTime)
                || (value instanceof SpecialDate && isDated());
    }

    /** Returns the type of an array's elements; else this type. */
    public ColumnType single() {
        return element == null ? this : element;
    }

    public boolean isWholeNumber() {
        return kind == Kind.WHOLE_NUMBER || (kind == Kind.DECIMAL && scale == 0);
    }

    public boolean isUnsigned() {
        return kind == Kind.WHOLE_NUMBER && size % Byte.SIZE != 0;
    }

    public boolean isText() {
        return kind == Kind.TEXT || kind == Kind.PADDED_TEXT;
    }

    public boolean isDated() {
        return kind == Kind.DATE || kind == Kind.TIMESTAMP || kind == Kind.TIMESTAMP_WITH_ZONE;
    }

    /** Returns whether the values are dates, times of day or timestamps. */
    public boolean isTemporal() {
        return isDated() || kind == Kind.TIME || kind == Kind.TIME_WITH_ZONE;
    }
}
