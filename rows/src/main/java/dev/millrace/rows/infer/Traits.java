package dev.millrace.rows.infer;

import dev.millrace.rows.type.ValueType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Date;
import java.util.UUID;

/**
 * The lattice of types. An element is the set of facts that some values have shown, or that their declared type allows, as the bits of a
 * {@code long}. The join of two elements is {@code a | b}. So neither the order of values nor their repetition matters, and a further value
 * can only widen the type. {@link Typing} chooses the type for inferred traits, and {@link TypeBounds} for declared ones.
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
    static final long MAP = 1 << 7;
    static final long TIME = 1 << 8;
    static final long TIME_WITH_ZONE = 1 << 9;
    static final long DURATION = 1 << 10;
    static final long INTERVAL = 1 << 11;
    static final long UUID = 1 << 12;
    static final long NESTED = ARRAY | OBJECT | MAP;
    public static final long ALL_KINDS =
            BOOLEAN | NUMBER | TEXT | NESTED | DATE | BYTES | TIME | TIME_WITH_ZONE | DURATION | INTERVAL | UUID;

    /** JSON text by the settings, whatever the values are. */
    public static final long DOCUMENT = ALL_KINDS | 1 << 13;

    /** Text that takes numbers and booleans, too. */
    public static final long SCALARS = TEXT | 1 << 14;

    static final long TIME_OF_DAY = 1 << 15;
    static final long ZONE = 1 << 16;
    static final long MICROS = 1 << 17;
    static final long NANOS = 1 << 18;
    static final long BEYOND_NANOS = 1 << 19;

    static final long BEYOND_INT64 = 1 << 20;
    static final long BEYOND_FLOAT32 = 1 << 21;
    public static final long BEYOND_FLOAT64 = 1 << 22;
    static final long BEYOND_SQL_DECIMAL = 1 << 23;

    /** A cell with more digits than every float64 keeps. */
    static final long MANY_DIGITS = 1 << 24;

    /** A declared float, an exponent, or in JSON so many digits that only a program prints them. */
    static final long PRINTED_FLOAT = 1 << 25;

    static final long EXPONENT_WITHOUT_POINT = 1 << 26;
    static final long POINT = 1 << 27;

    /** A point that can't be a separator of thousands, as in 1.5 but not in 1.500. */
    static final long DECIMAL_POINT = 1 << 28;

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

    /** Returns the traits of a declared type, without those that depend on its digits. */
    static long ofType(ValueType type) {
        return switch (type) {
            case BOOLEAN -> BOOLEAN;
            case INT8, INT16, INT32, INT64 -> NUMBER | BEYOND_FLOAT32;
            case DECIMAL -> NUMBER | BEYOND_FLOAT32 | BEYOND_INT64;
            case FLOAT32 -> NUMBER | PRINTED_FLOAT;
            case FLOAT64 -> NUMBER | PRINTED_FLOAT | BEYOND_FLOAT32;
            case STRING -> TEXT;
            case JSON -> NESTED;
            case UUID -> UUID;
            case BYTES -> BYTES;
            case DATE -> DATE;
            case LOCAL_TIMESTAMP -> DATE | TIME_OF_DAY;
            case TIMESTAMP -> DATE | TIME_OF_DAY | ZONE;
            case TIME -> TIME;
            case TIME_WITH_ZONE -> TIME_WITH_ZONE;
            case DURATION -> DURATION;
            case INTERVAL -> INTERVAL;
            case ARRAY -> ARRAY;
            case MAP -> MAP;
            case STRUCT -> OBJECT;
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
