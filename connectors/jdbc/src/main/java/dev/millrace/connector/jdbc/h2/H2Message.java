package dev.millrace.connector.jdbc.h2;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes values and the statement from an H2 message. H2 writes a sentence with quoted parts, first in the user's language
 * if there is a translation, then in English, then the statement: {@code Value too long for column "ITEM CHARACTER
 * VARYING(5)": "'too long' (8)"; SQL statement: ...}
 */
final class H2Message {

    /** A quoted part, in which a quote is doubled, or another character before the statement and the code. */
    private static final Pattern PIECE =
            Pattern.compile("(?s)\\G(?:\"((?:[^\"]++|\"\")*+)\"?|(?!; SQL statement:| \\[).)");

    /** The English sentence with its quoted parts. */
    private final StringBuilder sentence = new StringBuilder();

    private final List<String> parts = new ArrayList<>();

    private H2Message(String message) {
        for (Matcher piece = PIECE.matcher(message); piece.find(); ) {
            if (piece.group(1) != null) {
                String part = piece.group(1).replace("\"\"", "\"");
                parts.add(part);
                sentence.append('"').append(part).append('"');
            } else if (piece.group().equals("\n")) {
                sentence.setLength(0);
                parts.clear();
            } else {
                sentence.append(piece.group());
            }
        }
    }

    static String of(SQLException failure) {
        H2Message message = new H2Message(String.valueOf(failure.getMessage()));
        return message.safe(failure.getErrorCode(), String.valueOf(failure.getSQLState()));
    }

    private String safe(int code, String state) {
        return switch (code) {
            case 22001 -> "Value too long for column \"" + part(0) + '"';
            case 22003 -> "Numeric value out of range";
            case 22004 -> "Numeric value out of range in column \"" + part(1) + '"';
            case 22007 -> "Text is no " + part(0) + " value";
            case 22018 -> "Value does not have the type of its column" + column(part(0));
            case 22030 -> "Value not permitted for column \"" + part(0) + '"';
            case 23502 -> "NULL not allowed for column \"" + part(0) + '"';
            case 23505 -> "Unique index or primary key violation: \"" + untilParenthesis(part(0), 1) + '"';
            case 23503, 23506 -> "Referential integrity constraint violation: \"" + untilParenthesis(part(0), 2) + '"';
            case 23513 -> "Check constraint violation: \"" + part(0).replaceAll(": *$", "") + '"';
            case 42000, 42001 -> "Syntax error in a statement";
            default ->
                state.startsWith("22") || state.startsWith("23")
                        ? "The database refuses a value (SQLSTATE " + state + ")"
                        : sentence.toString().strip();
        };
    }

    private String part(int index) {
        return index < parts.size() ? parts.get(index) : "?";
    }

    /** Returns the column in {@code 'abc' (ORDERS: "COUNT" INTEGER)}, where it is not always named. */
    private static String column(String value) {
        int start = value.lastIndexOf(" (");
        int colon = value.indexOf(": \"", Math.max(0, start));
        return start < 0 || colon < 0 || !value.endsWith(")")
                ? ""
                : ": " + value.substring(colon + 2, value.length() - 1);
    }

    /** Returns a constraint's name and columns, each list in parentheses. The row's values follow them. */
    private static String untilParenthesis(String constraint, int count) {
        int end = -1;
        for (int i = 0; i < count; i++) {
            end = constraint.indexOf(')', end + 1);
            if (end < 0) {
                return constraint.split("[ (]", 2)[0];
            }
        }
        return constraint.substring(0, end + 1);
    }
}
