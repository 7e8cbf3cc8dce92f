package dev.millrace.connector.files.source.json.frame;

import java.io.IOException;

/** Finds the end of an object by its brackets, without consuming it. */
final class ObjectScan {

    static final int BROKEN = -1;
    static final int INCOMPLETE = -2;
    static final int TOO_LONG = -3;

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
        boolean isInText = false;
        int i = start;
        while (i < end) {
            byte c = bytes[i++];
            if (c == '"') {
                isInText = !isInText;
            } else if (isInText) {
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

    private static boolean followsSeparator(byte[] bytes, int index) {
        int before = index - 1;
        while (TextWindow.isSpace(bytes[before])) {
            before--;
        }
        return bytes[before] == ':' || bytes[before] == ',' || bytes[before] == '[';
    }
}
