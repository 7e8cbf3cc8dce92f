package dev.millrace.rows;

import java.util.regex.Pattern;

/** Makes text of databases and topics safe for messages: control characters could control a terminal or forge log lines. */
public final class Printable {

    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cf}\\u2028\\u2029]");

    private Printable() {}

    /** Returns the text in one line, with a question mark for each control character. */
    public static String line(String text) {
        return CONTROL.matcher(text).replaceAll("?");
    }
}
