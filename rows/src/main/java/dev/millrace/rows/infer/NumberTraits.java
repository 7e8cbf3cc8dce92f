package dev.millrace.rows.infer;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.NumberOutput;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.json.JsonNumbers;
import dev.millrace.rows.json.ShortDecimal;
import dev.millrace.rows.value.NumberSymbols;
import dev.millrace.rows.value.Numbers;
import java.io.IOException;
import java.math.BigDecimal;

/** Finds the {@link Traits} of a number from the way it is written. */
public final class NumberTraits {

    /** A float64 keeps all numbers of so many digits apart. */
    public static final int FLOAT64_DIGITS = 15;

    /** The digits on each side of the point that the decimal columns of all databases hold. */
    private static final int SQL_DIGITS_MAX = 30;

    private static final int FIXED_SCALE_MAX = 38;
    private static final int GROUP_DIGITS = 3;

    private NumberTraits() {}

    public static long of(long whole) {
        return Traits.ofScale(0) | (whole > 1L << 53 || whole < -(1L << 53) ? Traits.BEYOND_FLOAT64 : 0);
    }

    /** Reads the number at a parser's token. */
    public static long of(JsonParser json) throws IOException {
        if (json.hasToken(JsonToken.VALUE_NUMBER_INT)) {
            return JsonNumbers.isLong(json) ? of(json.getLongValue()) : of(Long.MAX_VALUE) | Traits.BEYOND_INT64;
        }
        int shortScale = ShortDecimal.scale(json);
        // Only a float keeps the sign of a zero.
        boolean isNegativeZero = shortScale == 1
                && ShortDecimal.unscaled(json) == 0
                && json.getText().startsWith("-");
        if (shortScale != ShortDecimal.NONE && !isNegativeZero) {
            return Traits.ofScale(shortScale);
        }
        String text = json.getText();
        int scale = text.length() - text.indexOf('.') - 1;
        boolean isExact =
                text.equals(NumberOutput.toString(json.getDoubleValue(), true)) || Numbers.exactFloat64(text) != null;
        return Traits.ofScale(scale)
                | (isNegativeZero || hasExponent(text) || scale > FIXED_SCALE_MAX ? Traits.ANY_SCALE : 0)
                | (isExact ? Traits.PRINTED_FLOAT : Traits.BEYOND_FLOAT64);
    }

    /** Adds a cell to known traits. It is {@link Traits#TEXT} if it is no number, or has a form that no number keeps, such as a leading zero. */
    public static long join(long known, String cell, NumberSymbols symbols) {
        String plain;
        try {
            plain = symbols.plain(cell);
        } catch (NumberFormatException e) {
            return known | Traits.TEXT;
        }
        int first = plain.startsWith("-") ? 1 : 0;
        int point = endOfDigits(plain, first);
        boolean hasPoint = plain.startsWith(".", point);
        int end = hasPoint ? endOfDigits(plain, point + 1) : point;
        if (point == first || end == point + 1 || hasPrefix(plain)) {
            return known | Traits.TEXT;
        }
        int whole = point - first;
        int scale = hasPoint ? end - point - 1 : 0;
        long traits = known | Traits.ofScale(scale);
        if (end < plain.length()) {
            if (!isExponent(plain, end, hasPoint)) {
                return known | Traits.TEXT;
            }
            traits |= Traits.ANY_SCALE | Traits.PRINTED_FLOAT | (hasPoint ? 0 : Traits.EXPONENT_WITHOUT_POINT);
        }
        if (hasPoint) {
            boolean mayBeThousands = scale == GROUP_DIGITS && whole <= GROUP_DIGITS && plain.charAt(first) != '0';
            traits |= Traits.POINT | (mayBeThousands ? 0 : Traits.DECIMAL_POINT);
        }
        return traits
                | (whole + scale > FLOAT64_DIGITS ? Traits.MANY_DIGITS : 0)
                | (Math.max(whole, scale) > SQL_DIGITS_MAX ? Traits.BEYOND_SQL_DECIMAL : 0)
                | (point == plain.length() && !fitsInt64(plain) ? Traits.BEYOND_INT64 : 0)
                | (Traits.hasAny(known, Traits.BEYOND_FLOAT64) || fitsFloat64(plain) ? 0 : Traits.BEYOND_FLOAT64);
    }

    /** Returns whether a number in Java's format begins with a plus or a zero that its value lacks. */
    public static boolean hasPrefix(String plain) {
        int first = plain.startsWith("-") ? 1 : 0;
        return plain.startsWith("+") || (plain.startsWith("0", first) && hasDigitAt(plain, first + 1));
    }

    public static boolean hasExponent(String plain) {
        return plain.indexOf('e') >= 0 || plain.indexOf('E') >= 0;
    }

    /** Returns whether a float64 holds a number in Java's format. */
    public static boolean fitsFloat64(String plain) {
        int digits = 0;
        for (int i = 0; i < plain.length(); i++) {
            digits += hasDigitAt(plain, i) ? 1 : 0;
        }
        if (digits <= FLOAT64_DIGITS && !hasExponent(plain)) {
            return true;
        }
        if (digits == plain.length() - (plain.startsWith("-") ? 1 : 0)) {
            return digits <= FLOAT64_DIGITS + 1 && !Traits.hasAny(of(Long.parseLong(plain)), Traits.BEYOND_FLOAT64);
        }
        try {
            double value = Numbers.toFloat64(plain);
            return digits <= FLOAT64_DIGITS || BigDecimal.valueOf(value).compareTo(Numbers.toDecimal(plain)) == 0;
        } catch (ValueException e) {
            return false;
        }
    }

    private static boolean fitsInt64(String whole) {
        String limit = whole.startsWith("-") ? "-9223372036854775808" : "9223372036854775807";
        return whole.length() == limit.length() ? whole.compareTo(limit) <= 0 : whole.length() < limit.length();
    }

    /** Without a point or a sign, as in 12E5, the value could be a code. */
    private static boolean isExponent(String plain, int from, boolean hasPoint) {
        boolean hasSign = plain.startsWith("-", from + 1) || plain.startsWith("+", from + 1);
        int first = from + (hasSign ? 2 : 1);
        return Character.toLowerCase(plain.charAt(from)) == 'e'
                && (hasPoint || hasSign)
                && first < plain.length()
                && endOfDigits(plain, first) == plain.length();
    }

    static int endOfDigits(String text, int from) {
        int end = from;
        while (hasDigitAt(text, end)) {
            end++;
        }
        return end;
    }

    public static boolean hasDigitAt(String text, int index) {
        return index >= 0 && index < text.length() && text.charAt(index) >= '0' && text.charAt(index) <= '9';
    }
}
