package dev.millrace.rows.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;

/** Reads a number such as 12.50 from a parser's own characters, which saves a String, a BigDecimal and a BigInteger. */
public final class ShortDecimal {

    public static final int NONE = -1;

    /** Fifteen digits and a point: a long holds them, and so does a float64. */
    private static final int LENGTH_MAX = 16;

    private ShortDecimal() {}

    /** Returns the number of digits after the point; {@link #NONE} for a long number, or a number with an exponent. */
    public static int scale(JsonParser json) throws IOException {
        int length = json.getTextLength();
        if (length > LENGTH_MAX) {
            return NONE;
        }
        if (json.hasToken(JsonToken.VALUE_NUMBER_INT)) {
            return 0;
        }
        char[] text = json.getTextCharacters();
        int last = json.getTextOffset() + length - 1;
        int beforeDigits = last;
        while (isDigit(text[beforeDigits])) {
            beforeDigits--;
        }
        return text[beforeDigits] == '.' ? last - beforeDigits : NONE;
    }

    /** Returns a number that has a {@link #scale}, without its point. */
    public static long unscaled(JsonParser json) throws IOException {
        char[] text = json.getTextCharacters();
        int start = json.getTextOffset();
        int end = start + json.getTextLength();
        long digits = 0;
        for (int i = start; i < end; i++) {
            digits = isDigit(text[i]) ? 10 * digits + text[i] - '0' : digits;
        }
        return text[start] == '-' ? -digits : digits;
    }

    /** Returns the result of {@code BigInteger.toByteArray}. */
    public static byte[] toBytes(long number) {
        int bits = Long.SIZE - Long.numberOfLeadingZeros(number < 0 ? ~number : number);
        byte[] bytes = new byte[bits / Byte.SIZE + 1];
        for (int i = 0; i < bytes.length; i++) {
            bytes[bytes.length - 1 - i] = (byte) (number >> (Byte.SIZE * i));
        }
        return bytes;
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }
}
