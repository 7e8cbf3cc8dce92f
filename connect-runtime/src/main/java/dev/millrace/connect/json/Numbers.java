package dev.millrace.connect.json;

import com.fasterxml.jackson.core.io.NumberInput;
import com.fasterxml.jackson.core.io.NumberOutput;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/**
 * Converts the text of a number to Java's types. Each method is exact, or throws an {@link ArithmeticException}, whose message
 * continues a sentence about the field.
 */
public final class Numbers {

    /** Bounds the cost of writing a number out in full. The parser limits its digits to the same count. */
    private static final int SCALE_MAX = 1_000;

    /** A double holds each number with this many digits. */
    private static final int DOUBLE_DIGITS = 15;

    private Numbers() {}

    /** Returns a Double if its shortest text is the same number, else a BigDecimal. */
    public static Number doubleOrDecimal(String text) {
        double value = NumberInput.parseDouble(text, true);
        if (isShort(text)) {
            return value;
        }
        String shortest = NumberOutput.toString(value, true);
        if (shortest.equals(text)) {
            return value;
        }
        BigDecimal exact = decimal(text);
        // Before release 19, Java writes some doubles with more digits than needed.
        if (Double.isFinite(value) && (isEqual(exact, shortest) || isEqual(exact, Double.toString(value)))) {
            return value;
        }
        return exact;
    }

    static double float64(String text) {
        Number number = doubleOrDecimal(text);
        double value = number.doubleValue();
        if (number instanceof BigDecimal exact && !roundsTo(value, exact)) {
            throw new ArithmeticException("does not fit a double: give it the type Decimal in the schema");
        }
        return value;
    }

    static float float32(String text) {
        float value = NumberInput.parseFloat(text, true);
        String shortest = NumberOutput.toString(value, true);
        if (shortest.equals(text)) {
            return value;
        }
        BigDecimal exact = decimal(text);
        if (!Float.isFinite(value)
                || !(isEqual(exact, shortest)
                        || isEqual(exact, Float.toString(value))
                        || isEqual(exact, NumberOutput.toString((double) value, true))
                        || roundsTo(value, exact))) {
            throw new ArithmeticException("does not fit a float: give it the type double or Decimal in the schema");
        }
        return value;
    }

    /** Accepts each notation of a whole number, such as 5.0 or 1e3. */
    static long int64(String text) {
        BigDecimal exact = decimal(text);
        try {
            return exact.longValueExact();
        } catch (ArithmeticException e) {
            throw new ArithmeticException(
                    "is no whole number of 64 bits: give it the type double or Decimal in the schema");
        }
    }

    static BigDecimal decimal(String text) {
        BigDecimal exact;
        try {
            exact = new BigDecimal(text);
        } catch (NumberFormatException e) {
            throw exponentTooLarge();
        }
        if (exact.scale() > SCALE_MAX || exact.scale() < -SCALE_MAX) {
            throw exponentTooLarge();
        }
        return exact;
    }

    private static ArithmeticException exponentTooLarge() {
        return new ArithmeticException("has an exponent beyond " + SCALE_MAX + ": write it as a string");
    }

    private static boolean isShort(String text) {
        return text.length() <= DOUBLE_DIGITS && text.indexOf('e') < 0 && text.indexOf('E') < 0;
    }

    private static boolean isEqual(BigDecimal number, String text) {
        return number.compareTo(new BigDecimal(text)) == 0;
    }

    /** Returns whether a number is the binary value printed with more digits, as C prints 0.1 as 0.10000000000000001. */
    private static boolean roundsTo(double value, BigDecimal number) {
        var digits = new MathContext(number.stripTrailingZeros().precision(), RoundingMode.HALF_EVEN);
        return Double.isFinite(value) && new BigDecimal(value).round(digits).compareTo(number) == 0;
    }
}
