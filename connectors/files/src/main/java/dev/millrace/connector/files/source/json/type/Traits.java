package dev.millrace.connector.files.source.json.type;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.io.NumberOutput;
import dev.millrace.rows.value.Numbers;
import java.io.IOException;

/** The traits of a field's values, as bits. Values only add traits, and the traits decide the type. */
final class Traits {

    static final long BOOLEAN = 1;
    static final long NUMBER = 1 << 1;
    static final long TEXT = 1 << 2;
    static final long ARRAY = 1 << 3;
    static final long OBJECT = 1 << 4;
    /** All kinds: the field is JSON text. */
    static final long ANY = BOOLEAN | NUMBER | TEXT | ARRAY | OBJECT;

    private static final long BEYOND_INT64 = 1 << 5;
    private static final long BEYOND_FLOAT64 = 1 << 6;
    /** An exponent, or so many digits that only a program prints them. */
    private static final long PRINTED_FLOAT = 1 << 7;

    private static final long ANY_SCALE = 1 << 8;
    /** JSON text by the settings, whatever the values are. */
    static final long DOCUMENT = ANY | 1 << 9;

    /** Text that takes numbers and booleans, too. */
    static final long SCALARS = TEXT | 1 << 10;

    /** Each scale has a bit, from this one on. */
    private static final int SCALE_SHIFT = 11;

    private static final int SCALE_MAX = 38;
    private static final long FLOAT64_WHOLE_MAX = 1L << 53;

    /** Only a float keeps its sign. */
    private static final String NEGATIVE_ZERO = "-0.0";

    private Traits() {}

    /** Returns the traits of the value at the parser's token. */
    static long of(JsonParser json) throws IOException {
        return switch (json.currentToken()) {
            case VALUE_TRUE, VALUE_FALSE -> BOOLEAN;
            case VALUE_STRING -> TEXT;
            case START_ARRAY -> ARRAY;
            case START_OBJECT -> OBJECT;
            case VALUE_NUMBER_INT -> NUMBER | ofScale(0) | ofWhole(json);
            case VALUE_NUMBER_FLOAT -> NUMBER | ofFraction(json);
            default -> 0;
        };
    }

    private static long ofWhole(JsonParser json) throws IOException {
        if (json.getNumberType() == JsonParser.NumberType.BIG_INTEGER) {
            return BEYOND_INT64 | BEYOND_FLOAT64;
        }
        return json.getLongValue() > FLOAT64_WHOLE_MAX || json.getLongValue() < -FLOAT64_WHOLE_MAX ? BEYOND_FLOAT64 : 0;
    }

    private static long ofFraction(JsonParser json) throws IOException {
        int shortScale = ShortDecimal.scale(json);
        if (shortScale != ShortDecimal.NONE
                && !(ShortDecimal.isNegative(json) && json.getText().equals(NEGATIVE_ZERO))) {
            return ofScale(shortScale);
        }
        String text = json.getText();
        boolean isFloat = text.indexOf('e') >= 0 || text.indexOf('E') >= 0 || text.equals(NEGATIVE_ZERO);
        long scale = isFloat ? ANY_SCALE : ofScale(text.length() - text.indexOf('.') - 1);
        boolean isExact =
                text.equals(NumberOutput.toString(json.getDoubleValue(), true)) || Numbers.exactFloat64(text) != null;
        return scale | (isExact ? PRINTED_FLOAT : BEYOND_FLOAT64);
    }

    private static long ofScale(int scale) {
        return scale > SCALE_MAX ? ANY_SCALE : 1L << (SCALE_SHIFT + scale);
    }

    static boolean isMixed(long traits) {
        return Long.bitCount(traits & ANY) > 1;
    }

    /** Returns whether values have text, and neither arrays nor objects. */
    static boolean areScalarsWithText(long traits) {
        return (traits & (TEXT | ARRAY | OBJECT)) == TEXT;
    }

    static boolean fitsFloat64(long traits) {
        return (traits & BEYOND_FLOAT64) == 0;
    }

    /** Returns whether a number has no more digits after the point than a settled decimal with these traits. */
    static boolean fitsScale(long number, long decimal) {
        return (decimal & BEYOND_INT64) != 0
                && (number & (NUMBER | ANY_SCALE)) == NUMBER
                && number >>> SCALE_SHIFT <= decimal >>> SCALE_SHIFT;
    }

    /**
     * Returns the name of the type, as settings have it, or null, array, object, document or scalars.
     *
     * @param isComplete whether no further values are expected, so that one scale so far is the field's scale
     */
    static String typeName(long traits, boolean isComplete) {
        return switch ((int) (traits & ANY)) {
            case 0 -> "null";
            case (int) BOOLEAN -> "boolean";
            case (int) TEXT -> traits == SCALARS ? "scalars" : "string";
            case (int) ARRAY -> "array";
            case (int) OBJECT -> "object";
            case (int) NUMBER -> numberType(traits, isComplete);
            default -> traits == DOCUMENT ? "document" : "json";
        };
    }

    private static String numberType(long traits, boolean isComplete) {
        long scales = traits >>> SCALE_SHIFT;
        int scale = Long.bitCount(scales) == 1 && (traits & ANY_SCALE) == 0 ? Long.numberOfTrailingZeros(scales) : -1;
        if (scale == 0) {
            return (traits & BEYOND_INT64) == 0 ? "int64" : "decimal(0)";
        }
        if (scale >= 2 && isComplete) {
            return "decimal(" + scale + ")";
        }
        return (traits & PRINTED_FLOAT) != 0 && fitsFloat64(traits) ? "float64" : "decimal";
    }

    /** Returns the traits of a type. Further values can only widen it. */
    static long ofType(String name) {
        return switch (name) {
            case "null" -> 0;
            case "boolean" -> BOOLEAN;
            case "string" -> TEXT;
            case "array" -> ARRAY;
            case "object" -> OBJECT;
            case "json" -> ANY;
            case "document" -> DOCUMENT;
            case "scalars" -> SCALARS;
            case "int64" -> NUMBER | ofScale(0);
            case "float64" -> NUMBER | ANY_SCALE | PRINTED_FLOAT;
            case "decimal" -> NUMBER | ANY_SCALE | BEYOND_FLOAT64;
            default -> NUMBER | BEYOND_INT64 | BEYOND_FLOAT64 | ofScale(scale(name));
        };
    }

    static int scale(String decimalType) {
        return Integer.parseInt(decimalType.replaceAll("\\D", ""));
    }
}
