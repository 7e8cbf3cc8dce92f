package dev.millrace.rows.value;

import dev.millrace.rows.ValueException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Checks that Java's text is valid Unicode. */
public final class Unicode {

    private Unicode() {}

    /** Refuses text that UTF-8 can't encode: the JDK would write a question mark. */
    public static String require(String text) throws ValueException {
        if (!isValid(text)) {
            throw new ValueException("has half of a surrogate pair, which is no Unicode character");
        }
        return text;
    }

    public static boolean isValid(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i)) && !Character.isSupplementaryCodePoint(text.codePointAt(i++))) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether bytes are valid UTF-8. */
    public static boolean isUtf8(byte[] bytes) {
        for (byte each : bytes) {
            if (each < 0) {
                return Arrays.equals(new String(bytes, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8), bytes);
            }
        }
        return true;
    }
}
