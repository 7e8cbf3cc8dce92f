package dev.millrace.rows.value;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The format of numbers: {@code 1234.5}, {@code 1.234,5} in Germany, {@code 1'234.5} in Switzerland. Accepts the digits 0
 * to 9 and none of Java's suffixes and names: {@code 12d} is a duration or an id, not 12. Immutable.
 */
public final class NumberSymbols {

    /** Stands for a missing grouping character. */
    public static final int NONE = -1;

    /** {@code 1234.5}. */
    public static final NumberSymbols PLAIN = new NumberSymbols('.', NONE);

    /** The blank and the two no-break spaces that spreadsheets write between thousands. */
    private static final String BLANKS = " \u00A0\u202F";

    /** The minus sign of word processors and spreadsheets. */
    private static final String MINUS = "\u2212";

    /** The match of each group takes a part of the stack. */
    private static final int GROUPED_LENGTH_MAX = 1500;

    private final char decimal;
    /** Null without a grouping character. */
    private final @Nullable Pattern grouping;
    /** Null when the format equals Java's. */
    private final @Nullable Pattern written;

    /**
     * Creates a format.
     *
     * @param decimal the character before the fraction
     * @param grouping the optional character between thousands, or {@link #NONE}; a blank includes no-break spaces
     * @throws IllegalArgumentException for a character that has another meaning in numbers
     */
    public NumberSymbols(char decimal, int grouping) {
        if (isReserved(decimal) || isReserved(grouping)) {
            throw new IllegalArgumentException("digits, letters and signs can't separate the parts of a number");
        }
        if (decimal == grouping) {
            throw new IllegalArgumentException("the decimal and the thousands separator must differ");
        }
        this.decimal = decimal;
        String fraction = Pattern.quote(String.valueOf(decimal));
        if (grouping == NONE) {
            this.grouping = null;
            this.written = decimal == '.' ? null : Pattern.compile("[-+]?[0-9]*(" + fraction + "[0-9]*)?([eE].*)?");
        } else {
            String group = BLANKS.indexOf(grouping) >= 0 ? "[" + BLANKS + "]" : Pattern.quote("" + (char) grouping);
            this.grouping = Pattern.compile(group);
            // Groups must be complete. Otherwise 1.5 would be 15 if a point separates thousands. India has groups of
            // two.
            this.written = Pattern.compile("[-+]?([0-9]{1,3}(" + group + "[0-9]{2,3})*" + group + "[0-9]{3}|[0-9]*)("
                    + fraction + "[0-9]*)?([eE].*)?");
        }
    }

    /** Reads the decimal separator, followed by that of thousands if there is one. */
    public static NumberSymbols of(String signs) {
        return new NumberSymbols(signs.charAt(0), signs.length() == 1 ? NONE : signs.charAt(1));
    }

    public char decimal() {
        return decimal;
    }

    /** Returns the text in Java's format. It may still be too large, or no number. */
    public String plain(String text) throws NumberFormatException {
        String plain = text.startsWith(MINUS) ? "-" + text.substring(MINUS.length()) : text;
        if (written != null) {
            if ((grouping != null && plain.length() > GROUPED_LENGTH_MAX)
                    || !written.matcher(plain).matches()) {
                throw new NumberFormatException();
            }
            plain = grouping == null ? plain : grouping.matcher(plain).replaceAll("");
            plain = plain.replace(decimal, '.');
        }
        for (int i = 0; i < plain.length(); i++) {
            char c = plain.charAt(i);
            if ((c < '0' || c > '9') && "-+.eE".indexOf(c) < 0) {
                throw new NumberFormatException();
            }
        }
        return plain;
    }

    /**
     * Converts a whole number like {@link #plain}. Accepts {@code 12.0}, which pandas writes when a column has empty cells.
     */
    public String wholePlain(String text) throws NumberFormatException {
        String plain = plain(text);
        int point = plain.indexOf('.');
        if (point <= 0) {
            return plain;
        }
        for (int i = point + 1; i < plain.length(); i++) {
            if (plain.charAt(i) != '0') {
                throw new NumberFormatException();
            }
        }
        return plain.substring(0, point);
    }

    private static boolean isReserved(int c) {
        return c != NONE && (Character.isLetterOrDigit(c) || c == '-' || c == '+');
    }
}
