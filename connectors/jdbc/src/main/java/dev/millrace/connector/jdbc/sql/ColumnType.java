package dev.millrace.connector.jdbc.sql;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The type of an existing column.
 *
 * @param name as the database declares it, with its sizes
 * @param size the most characters, bytes, bits or digits, or 0 without a limit; of an interval, the index of its last field
 *     in {@link #INTERVAL_FIELDS}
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

    /** Returns whether the values are dates, times of day or timestamps. */
    public boolean isTemporal() {
        return switch (kind) {
            case DATE, TIME, TIME_WITH_ZONE, TIMESTAMP, TIMESTAMP_WITH_ZONE -> true;
            default -> false;
        };
    }
}
