package dev.millrace.connector.storage.sink.row;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.zip.CRC32C;

/**
 * Turns any text into one segment of a path, so that a value such as {@code ../../etc} stays below the output folder. Letters
 * and digits of ASCII, and a few signs, stay; other characters are percent-encoded, which works in any locale.
 */
public final class PathSegment {

    private static final String SIGNS = "-_.+=@,~ ";

    /** Leaves room for the other parts of a name: file systems allow 255 bytes. */
    private static final int LENGTH_MAX = 120;

    /** An empty segment would make the path after it absolute. */
    private static final String EMPTY = "%";

    private static final HexFormat PERCENT = HexFormat.of().withPrefix("%").withUpperCase();

    private PathSegment() {}

    /** Returns the segment. Different texts have different segments; long ones are cut and end in a checksum. */
    public static String of(String text) {
        if (text.isEmpty()) {
            return EMPTY;
        }
        String segment = escaped(text, PathSegment::isPlain);
        return segment.length() <= LENGTH_MAX ? segment : segment.substring(0, LENGTH_MAX) + checksum(text);
    }

    /** Percent-encodes a dot in front, which would hide a file, and the characters that may not stay. */
    static String escaped(String text, IntPredicate mayStay) {
        StringBuilder segment = new StringBuilder();
        for (int i = 0; i < text.length(); i = text.offsetByCodePoints(i, 1)) {
            int character = text.codePointAt(i);
            if (mayStay.test(character) && (i > 0 || character != '.')) {
                segment.appendCodePoint(character);
            } else {
                PERCENT.formatHex(segment, Character.toString(character).getBytes(StandardCharsets.UTF_8));
            }
        }
        return segment.toString();
    }

    /** Returns the end of a text that is cut. */
    static String checksum(String text) {
        CRC32C checksum = new CRC32C();
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        return String.format(Locale.ROOT, "~%08x", checksum.getValue());
    }

    static boolean isPlain(int c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || SIGNS.indexOf(c) >= 0;
    }
}
