package dev.millrace.rows.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.NumberInput;
import com.fasterxml.jackson.core.io.NumberOutput;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.value.Numbers;
import java.io.IOException;
import java.math.BigDecimal;

/** Converts the numbers of JSON by the rules of {@link Numbers}, with shortcuts for the usual ones. */
public final class JsonNumbers {
    /** Bounds the cost of writing a number out in full. Kafka's parser limits its digits to the same count. */
    private static final int SCALE_MAX = 1_000;

    /** A double holds each number with this many digits. */
    private static final int DOUBLE_DIGITS = 15;

    private JsonNumbers() {}

    /** Returns whether the current token is a whole number of 64 bits, without a fraction or an exponent. */
    public static boolean isLong(JsonParser json) throws IOException {
        return json.hasToken(JsonToken.VALUE_NUMBER_INT) && json.getNumberType() != JsonParser.NumberType.BIG_INTEGER;
    }

    /** Returns a Double if Java writes it as the same number, else a BigDecimal. */
    public static Number doubleOrDecimal(String text) throws ValueException {
        double value = NumberInput.parseDouble(text, true);
        if (isShort(text) || NumberOutput.toString(value, true).equals(text)) {
            return value;
        }
        BigDecimal exact = decimal(text);
        return Double.isFinite(value) && Numbers.isTextOf(value, exact) ? (Number) value : exact;
    }

    public static BigDecimal decimal(String text) throws ValueException {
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

    static double float64(String text) throws ValueException {
        Number number = doubleOrDecimal(text);
        try {
            return Numbers.toFloat64(number);
        } catch (ValueException e) {
            throw e.withRemedy("give it the type Decimal in the schema");
        }
    }

    static float float32(String text) throws ValueException {
        float value = NumberInput.parseFloat(text, true);
        try {
            return NumberOutput.toString(value, true).equals(text) ? value : Numbers.toFloat32(text);
        } catch (ValueException e) {
            throw e.withRemedy("give it the type double or Decimal in the schema");
        }
    }

    /** Accepts each notation of a whole number, such as 5.0 or 1e3. */
    static long int64(JsonParser json) throws IOException, ValueException {
        if (isLong(json)) {
            return json.getLongValue();
        }
        BigDecimal exact = decimal(json.getText());
        try {
            return Numbers.toInt64(exact);
        } catch (ValueException e) {
            throw e.withRemedy("give it the type double or Decimal in the schema");
        }
    }

    private static ValueException exponentTooLarge() {
        return new ValueException("has an exponent beyond " + SCALE_MAX).withRemedy("write it as a string");
    }

    private static boolean isShort(String text) {
        return text.length() <= DOUBLE_DIGITS && text.indexOf('e') < 0 && text.indexOf('E') < 0;
    }
}
