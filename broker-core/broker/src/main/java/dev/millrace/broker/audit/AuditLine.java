package dev.millrace.broker.audit;

import java.util.HexFormat;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Formats the fields of a refusal as {@code name="value"}. No value can end its field or its line. Stateless. */
final class AuditLine {

    /** Holds the longest name of a topic. */
    static final int VALUE_CHARS_MAX = 256;

    private AuditLine() {}

    static String of(AuditLog.Kind kind, @Nullable Object[] fields) {
        return format(kind, fields, name -> true);
    }

    /** Returns the fields that identify the client. The name in a failed login does not: the client chooses it. */
    static String source(AuditLog.Kind kind, @Nullable Object[] fields) {
        return format(
                kind, fields, name -> name.equals("from") || (name.equals("user") && kind != AuditLog.Kind.LOGIN));
    }

    private static String format(AuditLog.Kind kind, @Nullable Object[] fields, Predicate<String> wanted) {
        StringBuilder line = new StringBuilder("kind=").append(kind.label());
        for (int i = 0; i + 1 < fields.length; i += 2) {
            String name = String.valueOf(fields[i]);
            Object value = fields[i + 1];
            if (value != null && wanted.test(name)) {
                quote(value.toString(), line.append(' ').append(name).append('='));
            }
        }
        return line.toString();
    }

    private static void quote(String value, StringBuilder line) {
        line.append('"');
        value.codePoints().limit(VALUE_CHARS_MAX).forEach(character -> {
            if (character == '"' || character == '\\') {
                line.append('\\').appendCodePoint(character);
            } else if (isInvisible(character)) {
                for (char unit : Character.toChars(character)) {
                    line.append("\\u").append(HexFormat.of().toHexDigits(unit));
                }
            } else {
                line.appendCodePoint(character);
            }
        });
        line.append(value.codePoints().skip(VALUE_CHARS_MAX).findAny().isPresent() ? "...\"" : "\"");
    }

    private static boolean isInvisible(int character) {
        return switch (Character.getType(character)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> true;
            default -> false;
        };
    }
}
