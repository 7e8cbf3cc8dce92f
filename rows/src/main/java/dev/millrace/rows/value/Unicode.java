package dev.millrace.rows.value;

import dev.millrace.rows.ValueException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Checks that Java's text is valid Unicode. */
public final class Unicode {

    /** From this length on, the JDK's vectorized copies and comparisons beat a loop over the characters. */
    private static final int COPIED_LENGTH_MIN = 32;

    /** A longer text is not copied for a check, since it may take much of the heap. */
    private static final int COPIED_LENGTH_MAX = 4_096;

    private Unicode() {}

    /** Refuses text that UTF-8 can't encode: the JDK would write a question mark. */
    public static String require(String text) throws ValueException {
        if (!isValid(text)) {
            throw new ValueException("has half of a surrogate pair, which is no Unicode character");
        }
        return text;
    }

    public static boolean isValid(String text) {
        if (isWorthCopying(text) && isLatin1(text)) {
            return true;
        }
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i)) && !Character.isSupplementaryCodePoint(text.codePointAt(i++))) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a text is checked and encoded faster by way of copies than character by character. */
    public static boolean isWorthCopying(String text) {
        return text.length() >= COPIED_LENGTH_MIN && text.length() <= COPIED_LENGTH_MAX;
    }

    private static boolean isLatin1(String text) {
        return text.charAt(0) <= 0xFF
                && text.equals(new String(text.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.ISO_8859_1));
    }

    /** Returns whether bytes are valid UTF-8. */
    public static boolean isUtf8(byte[] bytes) {
        return isUtf8(bytes, 0, bytes.length);
    }

    public static boolean isUtf8(byte[] bytes, int start, int end) {
        if (isAscii(bytes, start, end)) {
            return true;
        }
        byte[] again = new String(bytes, start, end - start, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8);
        return Arrays.equals(again, 0, again.length, bytes, start, end);
    }

    public static boolean isAscii(byte[] bytes, int start, int end) {
        int bits = 0;
        for (int i = start; i < end; i++) {
            bits |= bytes[i];
        }
        return bits >= 0;
    }
}
