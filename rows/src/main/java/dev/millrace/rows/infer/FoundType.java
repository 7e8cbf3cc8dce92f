package dev.millrace.rows.infer;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The type that was found for a column of text.
 *
 * @param name as settings declare it
 * @param format a pattern of times, or one of {@link #NUMBER_FORMATS}; null for other types, and for the usual format
 */
public record FoundType(String name, @Nullable String format) {

    public static final FoundType TEXT = new FoundType("string", null);
    public static final FoundType WHOLE = new FoundType("int64", null);

    /** Each has the decimal separator, and that of thousands if there is one. */
    public static final List<String> NUMBER_FORMATS = List.of(",", ",.", ", ", ".,", ".'");

    /** Parses the result of {@link #toString}. */
    public static FoundType parse(String text) {
        int blank = text.indexOf(' ');
        return blank < 0
                ? new FoundType(text, null)
                : new FoundType(text.substring(0, blank), text.substring(blank + 1));
    }

    /** Returns the next type that holds the values of this one, and may hold a cell of another. */
    public FoundType widerFor(FoundType ofCell) {
        if (isNumber()) {
            return new FoundType("decimal", equals(WHOLE) && ofCell.isNumber() ? ofCell.format : format);
        }
        boolean areIso = format == null && ofCell.format == null;
        return areIso && name.equals("date") && ofCell.name.startsWith("timestamp") ? ofCell : TEXT;
    }

    /** Returns another type if a column of this one may have grown to it, and else this one. */
    public FoundType grownTo(FoundType other) {
        return other.equals(TEXT) || other.equals(widerFor(other)) ? other : this;
    }

    public boolean hasDecimalComma() {
        return isNumber() && format != null && format.startsWith(",");
    }

    /** Returns whether each number of this type could be a list instead, as 1,2 or 101,102,103. */
    public boolean resemblesList() {
        return isNumber()
                && format != null
                && (format.equals(",") || (name.equals(WHOLE.name) && format.endsWith(",")));
    }

    public boolean isNumber() {
        return name.equals(WHOLE.name) || name.equals("float64") || name.startsWith("decimal");
    }

    public static boolean isBoolean(String text) {
        return text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false");
    }

    /** Dates contain a separator. Without one they could be any number. */
    public static boolean beginsWithYear(String text) {
        int end = NumberTraits.endOfDigits(text, 0);
        return end == "2024".length() && (text.startsWith("-", end) || text.startsWith("/", end));
    }

    @Override
    public String toString() {
        return format == null ? name : name + " " + format;
    }
}
