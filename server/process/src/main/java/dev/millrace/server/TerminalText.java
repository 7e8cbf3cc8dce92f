package dev.millrace.server;

import java.util.Locale;

/**
 * Makes text from databases, topics, files and other servers safe to print. Control characters in it could move the cursor,
 * rename the window or hide the next line. Stateless.
 */
public final class TerminalText {

    private TerminalText() {}

    /** Escapes control characters, line feeds included. The result is one line. */
    public static String line(String text) {
        return escape(text, "");
    }

    /** Escapes like {@link #line}, but keeps line feeds and tabs. */
    public static String lines(String text) {
        return escape(text, "\n\t");
    }

    private static String escape(String text, String kept) {
        if (text.codePoints().noneMatch(character -> isControl(character) && kept.indexOf(character) < 0)) {
            return text;
        }
        var escaped = new StringBuilder();
        text.codePoints().forEach(character -> {
            if (!isControl(character) || kept.indexOf(character) >= 0) {
                escaped.appendCodePoint(character);
            } else {
                escaped.append(
                        switch (character) {
                            case '\n' -> "\\n";
                            case '\r' -> "\\r";
                            case '\t' -> "\\t";
                            default -> String.format(Locale.ROOT, "\\u%04x", character);
                        });
            }
        });
        return escaped.toString();
    }

    /** Control characters, line separators, and characters that turn the direction of the text after them. */
    private static boolean isControl(int character) {
        return Character.isISOControl(character)
                || (character >= 0x2028 && character <= 0x202E)
                || (character >= 0x2066 && character <= 0x2069);
    }

    /** Returns the number of columns that a line takes on a terminal. */
    public static int columns(String line) {
        return line.codePoints().map(TerminalText::columns).sum();
    }

    /** Returns the start of a line that fits into these columns. */
    public static String clip(String line, int columnsMax) {
        int used = 0;
        for (int i = 0; i < line.length(); i = line.offsetByCodePoints(i, 1)) {
            used += columns(line.codePointAt(i));
            if (used > columnsMax) {
                return line.substring(0, i);
            }
        }
        return line;
    }

    private static int columns(int character) {
        return switch (Character.getType(character)) {
            case Character.NON_SPACING_MARK, Character.ENCLOSING_MARK, Character.FORMAT -> 0;
            default -> isWide(character) ? 2 : 1;
        };
    }

    /** The blocks of wide characters in Unicode's EastAsianWidth.txt. The JDK does not have that property. */
    private static boolean isWide(int character) {
        return (character >= 0x1100 && character <= 0x115F) // Hangul
                || (character >= 0x2E80 && character <= 0xA4CF && character != 0x303F) // Chinese, Japanese, Yi
                || (character >= 0xAC00 && character <= 0xD7A3) // Hangul
                || (character >= 0xF900 && character <= 0xFAFF) // Chinese
                || (character >= 0xFE30 && character <= 0xFE6F) // forms of punctuation
                || (character >= 0xFF00 && character <= 0xFF60) // full-width forms
                || (character >= 0xFFE0 && character <= 0xFFE6)
                || (character >= 0x1F300 && character <= 0x1F64F) // emoji
                || (character >= 0x1F680 && character <= 0x1F6FF)
                || (character >= 0x1F900 && character <= 0x1FAFF)
                || (character >= 0x20000 && character <= 0x3FFFD); // Chinese
    }
}
