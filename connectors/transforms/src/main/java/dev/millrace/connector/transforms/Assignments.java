package dev.millrace.connector.transforms;

import dev.millrace.rows.connect.TypeNames;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses statements of the form {@code PATH[: TYPE] = EXPRESSION}. */
final class Assignments {

    /** Strings and comments of CEL, in which nothing starts a statement. */
    private static final String LITERAL_OR_COMMENT =
            "[rR](?:'[^'\\n]+'|\"[^\"\\n]+\")|'{3}.*?'{3}|\"{3}.*?\"{3}|'(?:[^'\\\\]|\\\\.)*+'|\"(?:[^\"\\\\]|\\\\.)*+\"|//[^\\n]*";

    /** CEL has no single equals sign, so one marks a statement, and expressions may span lines. */
    private static final Pattern START = Pattern.compile(
            LITERAL_OR_COMMENT
                    + "|(?:^|[;\\n])\\s*(?<path>(?:[\\p{L}\\w.-]|`[^`]+`)++)\\s*(?::\\s*(?<type>[\\w()\\[\\]]+)\\s*)?=(?!=)",
            Pattern.DOTALL);

    private static final Pattern COMMENTS = Pattern.compile(LITERAL_OR_COMMENT, Pattern.DOTALL);

    private Assignments() {}

    /** @throws IllegalArgumentException for the first mistake */
    static List<Assignment> parse(String statements) {
        String text =
                COMMENTS.matcher(statements).replaceAll(match -> match.group().startsWith("//") ? "" : "$0");
        Matcher start = START.matcher(text);
        boolean found = next(start);
        String before = text.substring(0, found ? start.start() : text.length()).strip();
        if (!before.isEmpty()) {
            throw new IllegalArgumentException("'" + before
                    + "' is not an assignment: write PATH = EXPRESSION, as in value.total = value.price * 2");
        }
        List<Assignment> assignments = new ArrayList<>();
        while (found) {
            RecordPath target = RecordPath.of(start.group("path"));
            String type = start.group("type");
            int from = start.end();
            found = next(start);
            String expression =
                    text.substring(from, found ? start.start() : text.length()).replaceFirst(";\\s*$", "");
            assignments.add(new Assignment(target, type == null ? null : TypeNames.optional(type), expression));
        }
        return assignments;
    }

    private static boolean next(Matcher start) {
        while (start.find()) {
            if (start.group("path") != null) {
                return true;
            }
        }
        return false;
    }
}
