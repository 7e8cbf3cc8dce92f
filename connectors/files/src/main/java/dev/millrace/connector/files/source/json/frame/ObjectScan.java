package dev.millrace.connector.files.source.json.frame;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Finds the end of an object by its brackets, without consuming it. */
final class ObjectScan {

    static final int BROKEN = -1;
    static final int INCOMPLETE = -2;
    static final int TOO_LONG = -3;

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long EACH_BYTE = 0x0101010101010101L;
    private static final long LOW_BITS = 0x7f * EACH_BYTE;

    private final TextWindow text;
    private final int bytesMax;
    private boolean spansLines;

    ObjectScan(TextWindow text, int bytesMax) {
        this.text = text;
        this.bytesMax = bytesMax;
    }

    boolean spansLines() {
        return spansLines;
    }

    /** Returns the length of the object at the window's start, or one of the constants. */
    int length() throws IOException {
        while (true) {
            int available = text.available();
            int length = scan(text.array(), text.start(), text.start() + Math.min(available, bytesMax));
            if (length != INCOMPLETE) {
                return length;
            }
            if (available >= bytesMax) {
                return TOO_LONG;
            }
            // Twice the bytes keep the repeated scans linear.
            text.peek(Math.min(2 * available, bytesMax));
            if (text.available() == available) {
                return INCOMPLETE;
            }
        }
    }

    private int scan(byte[] bytes, int start, int end) {
        spansLines = false;
        int depth = 0;
        int quotes = 0;
        int i = start;
        while (i < end) {
            if (end - i >= Long.BYTES) {
                // Most bytes matter only by the number of their quotes, so eight are taken at a time.
                long word = (long) WORDS.get(bytes, i);
                long stops = stops(word);
                quotes += Long.bitCount(zeros(word ^ ('"' * EACH_BYTE)) & (Long.lowestOneBit(stops) - 1));
                if (stops == 0) {
                    i += Long.BYTES;
                    continue;
                }
                i += Long.numberOfTrailingZeros(stops) / Byte.SIZE;
            }
            byte c = bytes[i++];
            if (c == '"') {
                quotes++;
            } else if (quotes % 2 == 1) {
                if (TextWindow.isLineEnd(c)) {
                    return BROKEN;
                }
                i += c == '\\' && i < end && !TextWindow.isLineEnd(bytes[i]) ? 1 : 0;
            } else if (c == '{' && spansLines && !followsSeparator(bytes, i - 1)) {
                return BROKEN; // The next record, after a line that was cut off.
            } else if (c == '{' || c == '[') {
                depth++;
            } else if ((c == '}' || c == ']') && --depth == 0) {
                return i - start;
            } else {
                spansLines |= TextWindow.isLineEnd(c);
            }
        }
        return INCOMPLETE;
    }

    /** Marks the control characters, and brackets, braces and backslashes with the few signs beside them. */
    private static long stops(long word) {
        // Without the bit of lower case, [ to _ and { to DEL become 0x60 to 0x64.
        long shifted = (word & (0x5f * EACH_BYTE)) + 5 * EACH_BYTE;
        return ((shifted << 1) & (shifted << 2) & ~word & ~LOW_BITS) | zeros(word & ~(0x1f * EACH_BYTE));
    }

    /** Sets the high bit of each byte that is zero, and no other. */
    private static long zeros(long word) {
        return ~(((word & LOW_BITS) + LOW_BITS) | word | LOW_BITS);
    }

    private static boolean followsSeparator(byte[] bytes, int index) {
        int before = index - 1;
        while (TextWindow.isSpace(bytes[before])) {
            before--;
        }
        return bytes[before] == ':' || bytes[before] == ',' || bytes[before] == '[';
    }
}
