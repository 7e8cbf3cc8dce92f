package dev.millrace.connector.csv.format;

import java.util.regex.Pattern;

/** Guards text that a spreadsheet would run as a formula when it opens the file: an apostrophe before it keeps it text. */
public final class Formulas {

    public static final char GUARD = '\'';

    /** Signed numbers, with the separators of any country. Spreadsheets have nothing to run in them. */
    private static final Pattern NUMBER = Pattern.compile("[-+]([0-9.,]*[0-9]([eE][-+]?[0-9]+)?|[Ii]nfinity)");

    private Formulas() {}

    /** Returns whether text is a formula. Apostrophes before one count as part of it, so that the guard can be removed. */
    public static boolean needsGuard(String text) {
        int start = 0;
        while (start < text.length() && text.charAt(start) == GUARD) {
            start++;
        }
        if (start == text.length()) {
            return false;
        }
        return switch (text.charAt(start)) {
            case '=', '@', '\t', '\r' -> true;
            case '+', '-' ->
                start + 1 < text.length()
                        && !NUMBER.matcher(text).region(start, text.length()).matches();
            default -> false;
        };
    }

    /** Returns a cell's text as it was before it was guarded. */
    public static String withoutGuard(String cell) {
        return !cell.isEmpty() && cell.charAt(0) == GUARD && needsGuard(cell) ? cell.substring(1) : cell;
    }
}
