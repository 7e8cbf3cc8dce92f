package dev.millrace.connector.csv.format;

import java.util.regex.Pattern;

/**
 * Recognises text that a spreadsheet would run as a formula when it opens the file. An apostrophe before it keeps it text.
 */
public final class Formulas {

    /** Signed numbers, with the separators of any country. Spreadsheets have nothing to run in them. */
    private static final Pattern NUMBER = Pattern.compile("[-+][0-9.,]*[0-9]([eE][-+]?[0-9]+)?");

    private Formulas() {}

    public static boolean isFormula(String text) {
        if (text.isEmpty()) {
            return false;
        }
        return switch (text.charAt(0)) {
            case '=', '@', '\t', '\r' -> true;
            case '+', '-' -> text.length() > 1 && !NUMBER.matcher(text).matches();
            default -> false;
        };
    }
}
