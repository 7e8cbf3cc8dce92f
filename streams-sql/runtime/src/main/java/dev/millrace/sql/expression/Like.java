package dev.millrace.sql.expression;

import dev.millrace.rows.ValueException;
import java.util.stream.IntStream;

/** Matches the patterns of {@code LIKE}, without recursion. */
final class Like {

    private static final int ONE = -1;
    private static final int MANY = -2;

    private Like() {}

    static Binding.Unary<String> of(String pattern, String escapeText, boolean ignoresCase) throws ValueException {
        int escape = escape(escapeText);
        IntStream.Builder parts = IntStream.builder();
        int[] codes = pattern.codePoints().toArray();
        for (int at = 0; at < codes.length; at++) {
            int code = codes[at] == '%' ? MANY : codes[at] == '_' ? ONE : codes[at];
            if (codes[at] == escape) {
                Operands.require(
                        ++at < codes.length, "is a pattern that ends with its escape character", "double that");
                code = codes[at];
            }
            parts.add(ignoresCase && code > 0 ? Character.toLowerCase(code) : code);
        }
        int[] compiled = parts.build().toArray();
        return text -> matches(ignoresCase ? TextFunctions.lower(text) : text, compiled);
    }

    /** Returns the code point, or -1 for none. */
    static int escape(String text) throws ValueException {
        Operands.require(TextFunctions.length(text) <= 1, "is an escape of several characters", "give one, or none");
        return text.isEmpty() ? -1 : text.codePointAt(0);
    }

    /** After a mismatch, the last {@code %} takes one more character. */
    private static boolean matches(String text, int[] pattern) {
        int at = 0;
        int next = 0;
        int retryAt = 0;
        int retryNext = -1;
        while (at < text.length() || next < pattern.length) {
            if (next < pattern.length && pattern[next] == MANY) {
                retryNext = ++next;
                retryAt = next == pattern.length ? text.length() : at;
                at = retryAt;
            } else if (at == text.length()) {
                return false;
            } else if (next < pattern.length && (pattern[next] == ONE || pattern[next] == text.codePointAt(at))) {
                at += Character.charCount(text.codePointAt(at));
                next++;
            } else if (retryNext < 0) {
                return false;
            } else {
                retryAt += Character.charCount(text.codePointAt(retryAt));
                at = retryAt;
                next = retryNext;
            }
        }
        return true;
    }
}
