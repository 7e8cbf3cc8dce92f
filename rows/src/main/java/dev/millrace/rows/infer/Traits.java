package dev.millrace.rows.infer;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Date;

/**
 * The lattice of inferred types. An element is the set of facts that some values have shown, as the bits of a {@code long}, and the
 * join of two elements is {@code a | b}. So neither the order of values nor their repetition matters, and a further value can only
 * widen the type. {@link Typing} chooses the type for an element.
 */
public final class Traits {

    /** The bottom: there have only been nulls. */
    public static final long NONE = 0;

    public static final long BOOLEAN = 1;
    public static final long NUMBER = 1 << 1;
    public static final long TEXT = 1 << 2;
    public static final long ARRAY = 1 << 3;
    public static final long OBJECT = 1 << 4;
    static final long DATE = 1 << 5;
    static final long BYTES = 1 << 6;
    public static final long ALL_KINDS = BOOLEAN | NUMBER | TEXT | ARRAY | OBJECT | DATE | BYTES;

    /** JSON text by the settings, whatever the values are. */
    public static final long DOCUMENT = ALL_KINDS | 1 << 7;

    /** Text that takes numbers and booleans, too. */
    public static final long SCALARS = TEXT | 1 << 8;

    static final long TIME_OF_DAY = 1 << 9;
    static final long MICROS = 1 << 10;
    static final long NANOS = 1 << 11;
    static final long BEYOND_NANOS = 1 << 12;

    static final long BEYOND_INT64 = 1 << 13;
    public static final long BEYOND_FLOAT64 = 1 << 14;
    static final long BEYOND_SQL_DECIMAL = 1 << 15;

    /** A cell with more digits than every float64 keeps. */
    static final long MANY_DIGITS = 1 << 16;

    /** An exponent, or in JSON so many digits that only a program prints them. */
    static final long PRINTED_FLOAT = 1 << 17;

    static final long EXPONENT_WITHOUT_POINT = 1 << 18;
    static final long POINT = 1 << 19;

    /** A point that can't be a separator of thousands, as in 1.5 but not in 1.500. */
    static final long DECIMAL_POINT = 1 << 20;

    /** The upper half has a scale and its complement, in 16 bits each. The two overlap once different scales are joined. */
    static final long ANY_SCALE = -1L << Integer.SIZE;

    private Traits() {}

    /** Returns the traits of a Java value that has no schema. */
    public static long of(Object value) {
        if (value instanceof Number) {
            boolean isFloat = value instanceof Double || value instanceof Float;
            return ofType(
                    value instanceof BigDecimal || value instanceof BigInteger
                            ? "decimal"
                            : isFloat ? "float64" : "int64");
        } else if (value instanceof byte[] || value instanceof ByteBuffer) {
            return BYTES;
        } else if (value instanceof Date) {
            return ofType("timestamp(6)");
        }
        return value instanceof String ? TEXT : value instanceof Boolean ? BOOLEAN : ALL_KINDS;
    }

    /**
     * Returns the traits that stand for all values of a type of {@link Typing#DOCUMENTS}.
     *
     * @throws IllegalArgumentException for another name
     */
    public static long ofType(String name) {
        return switch (name) {
            case "null" -> NONE;
            case "boolean" -> BOOLEAN;
            case "string" -> TEXT;
            case "bytes" -> BYTES;
            case "array" -> ARRAY;
            case "object" -> OBJECT;
            case "json" -> ALL_KINDS;
            case "document" -> DOCUMENT;
            case "scalars" -> SCALARS;
            case "timestamp(6)" -> DATE | TIME_OF_DAY | MICROS;
            case "int64" -> ofScale(0);
            case "float64" -> NUMBER | ANY_SCALE | PRINTED_FLOAT;
            case "decimal" -> NUMBER | ANY_SCALE | BEYOND_FLOAT64;
            default -> ofScale(Integer.parseInt(name.replaceAll("\\D", ""))) | BEYOND_INT64 | BEYOND_FLOAT64;
        };
    }

    /** Returns the traits of a number with so many digits after its point. */
    static long ofScale(int scale) {
        long bits = Math.min(scale, Character.MAX_VALUE);
        return NUMBER | (~bits << Character.SIZE | bits) << Integer.SIZE;
    }

    /** Returns the scale that all numbers have; -1 if they differ, or there are none. */
    public static int scale(long traits) {
        char scale = (char) (traits >>> Integer.SIZE);
        return (traits & (NUMBER | ANY_SCALE)) == ofScale(scale) ? scale : -1;
    }

    /** Returns whether a decimal type with a fixed scale holds a number that has no more digits after the point. */
    public static boolean fitsScale(long number, long decimal) {
        return hasAny(decimal, BEYOND_INT64) && scale(number) >= 0 && scale(number) <= scale(decimal);
    }

    public static boolean hasAny(long traits, long wanted) {
        return (traits & wanted) != 0;
    }

    static long kinds(long traits) {
        return (traits & (SCALARS | ARRAY | OBJECT)) == SCALARS ? TEXT : traits & ALL_KINDS;
    }

    public static boolean isMixed(long traits) {
        return Long.bitCount(kinds(traits)) > 1;
    }
}
