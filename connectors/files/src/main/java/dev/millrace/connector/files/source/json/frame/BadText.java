package dev.millrace.connector.files.source.json.frame;

import java.io.ByteArrayOutputStream;
import java.io.IOException;

/** Consumes the text of a malformed record, and keeps its beginning. One use. */
final class BadText {

    /** Fits a topic's default limit as a dead letter. */
    private static final int KEPT_BYTES_MAX = 256 << 10;

    private static final int INDENT_MAX = 4096;

    private final TextWindow text;
    private final boolean findsEnd;
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();

    /** @param findsEnd false if nothing after this record will be read */
    BadText(TextWindow text, boolean findsEnd) {
        this.text = text;
        this.findsEnd = findsEnd;
    }

    byte[] bytes() {
        return kept.toByteArray();
    }

    boolean isGivenUp() {
        return !findsEnd && kept.size() == KEPT_BYTES_MAX;
    }

    /** Consumes a line. If it opens an indented object, also the deeper lines and the closing brace. */
    void skipLines() throws IOException {
        int indent = text.indent();
        boolean isIndented = "{[,".indexOf(skipLine()) >= 0;
        while (isIndented && !isGivenUp()) {
            int first = 0;
            int nextIndent = 0;
            for (; first < INDENT_MAX && TextWindow.isSpace(text.peek(first)); first++) {
                nextIndent = TextWindow.isBlank(text.peek(first)) ? nextIndent + 1 : 0;
            }
            int c = text.peek(first);
            isIndented = c != TextWindow.END && (nextIndent > indent || c == '"');
            if (isIndented) {
                take(first);
                skipLine();
            } else if (c == '}') {
                take(first + 1);
            }
        }
    }

    /** Returns the line's last character that is no blank. */
    private int skipLine() throws IOException {
        int last = 0;
        for (int c = next(); c != TextWindow.END && !TextWindow.isLineEnd(c); c = next()) {
            last = TextWindow.isBlank(c) ? last : c;
            take(1);
        }
        return last;
    }

    /** Consumes an element of an array. */
    void skipElement() throws IOException {
        long depth = 0;
        boolean isInText = false;
        boolean isEscaped = false;
        for (int c = next(); c != TextWindow.END; c = next()) {
            boolean isOutside = depth <= 0 && !isInText;
            if (TextWindow.isLineEnd(c) ? isOutside || isInText : isOutside && (c == ',' || c == ']')) {
                return;
            }
            isInText ^= c == '"' && !isEscaped;
            isEscaped = c == '\\' && !isEscaped;
            if (!isInText) {
                depth += c == '{' || c == '[' ? 1 : c == '}' || c == ']' ? -1 : 0;
            }
            take(1);
        }
    }

    private int next() throws IOException {
        return isGivenUp() ? TextWindow.END : text.peek(0);
    }

    private void take(int count) {
        if (kept.size() < KEPT_BYTES_MAX) {
            kept.write(text.array(), text.start(), Math.min(count, KEPT_BYTES_MAX - kept.size()));
        }
        text.skip(count);
    }
}
