package dev.millrace.connector.storage.sink.row;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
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

    private PathSegment() {}

    /** Returns the segment. Different texts have different segments; long ones are cut and end in a checksum. */
    public static String of(String text) {
        return of(text, true);
    }

    /** Returns one side of a segment such as {@code name=value}. */
    static String withoutEquals(String text) {
        return of(text, false);
    }

    private static String of(String text, boolean keepsEquals) {
        if (text.isEmpty()) {
            return EMPTY;
        }
        StringBuilder segment = new StringBuilder();
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            char c = (char) (b & 0xff);
            boolean isHidden = segment.isEmpty() && c == '.';
            if (isPlain(c) && !isHidden && (keepsEquals || c != '=')) {
                segment.append(c);
            } else {
                segment.append('%').append(HexFormat.of().withUpperCase().toHexDigits(b));
            }
        }
        if (segment.length() <= LENGTH_MAX) {
            return segment.toString();
        }
        CRC32C checksum = new CRC32C();
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        return segment.substring(0, LENGTH_MAX) + String.format(Locale.ROOT, "~%08x", checksum.getValue());
    }

    private static boolean isPlain(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || SIGNS.indexOf(c) >= 0;
    }
}
