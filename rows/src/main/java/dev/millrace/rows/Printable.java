package dev.millrace.rows;

import java.util.Collection;
import java.util.regex.Pattern;

/** Makes text of databases and topics safe for messages: control characters could control a terminal or forge log lines. */
public final class Printable {

    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cf}\\u2028\\u2029]");
    private static final int LISTED_MAX = 12;

    private Printable() {}

    /** Returns the text in one line, with a question mark for each control character. */
    public static String line(String text) {
        return CONTROL.matcher(text).replaceAll("?");
    }

    /** Returns the first names with commas between them, and the number of the others. */
    public static String list(Collection<String> names) {
        return list(names, LISTED_MAX);
    }

    public static String list(Collection<String> names, int shownMax) {
        return line(String.join(", ", names.stream().limit(shownMax).toList()))
                + (names.size() > shownMax ? " and " + (names.size() - shownMax) + " more" : "");
    }
}
