package dev.millrace.rows.infer;

import static dev.millrace.rows.infer.Traits.hasAny;

/** Chooses the type for {@link Traits}. A key's schema is part of its bytes, so none of these choices may change. */
public enum Typing {
    /** For values that show their kind, as in JSON. Values of several kinds are JSON text. */
    DOCUMENTS,
    /** For cells of text, which stay text unless a type keeps all their digits. */
    CELLS,
    /** For cells of text, where fractions are floats and times have milliseconds. */
    PLAIN_CELLS;

    /** One digit after the point is often the shortest form of a value that may have more. */
    private static final int FIXED_SCALE_MIN = 2;

    /**
     * Returns the name of a type as settings declare it, or else null, array, object, document or scalars.
     *
     * @param isComplete whether no further values are expected, so that the one scale so far is the type's scale
     */
    public String typeName(long traits, boolean isComplete) {
        return switch ((int) Traits.kinds(traits)) {
            case (int) Traits.NONE -> this == DOCUMENTS ? "null" : "string";
            case (int) Traits.BOOLEAN -> "boolean";
            case (int) Traits.TEXT -> traits == Traits.TEXT ? "string" : "scalars";
            case (int) Traits.BYTES -> "bytes";
            case (int) Traits.ARRAY -> "array";
            case (int) Traits.OBJECT -> "object";
            case (int) Traits.DATE -> time(traits);
            case (int) Traits.NUMBER -> number(traits, isComplete);
            default -> this != DOCUMENTS ? "string" : traits == Traits.DOCUMENT ? "document" : "json";
        };
    }

    private String time(long traits) {
        if (this == PLAIN_CELLS || !hasAny(traits, Traits.MICROS | Traits.BEYOND_NANOS)) {
            return hasAny(traits, Traits.TIME_OF_DAY) ? "timestamp" : "date";
        }
        return hasAny(traits, Traits.BEYOND_NANOS)
                ? "string"
                : hasAny(traits, Traits.NANOS) ? "timestamp(9)" : "timestamp(6)";
    }

    private String number(long traits, boolean isComplete) {
        int scale = Traits.scale(traits);
        if (this == PLAIN_CELLS) {
            String plain = scale == 0 ? "int64" : "float64";
            return hasAny(traits, Traits.BEYOND_FLOAT64 | Traits.EXPONENT_WITHOUT_POINT) ? "string" : plain;
        }
        boolean hasManyDigits = hasAny(traits, Traits.MANY_DIGITS);
        boolean hasFixedScale = isComplete && scale >= FIXED_SCALE_MIN && !hasManyDigits;
        boolean arePrintedFloats = hasAny(traits, Traits.PRINTED_FLOAT) || (hasManyDigits && scale < 0);
        if (scale == 0 && !hasAny(traits, Traits.BEYOND_INT64)) {
            return "int64";
        } else if (hasFixedScale || (scale == 0 && this == DOCUMENTS)) {
            return "decimal(" + scale + ")";
        } else if (arePrintedFloats && !hasAny(traits, Traits.BEYOND_FLOAT64)) {
            return "float64";
        }
        return this == CELLS && hasAny(traits, Traits.PRINTED_FLOAT | Traits.BEYOND_SQL_DECIMAL) ? "string" : "decimal";
    }
}
