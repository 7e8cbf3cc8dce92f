package dev.millrace.connector.csv.source.row;

import dev.millrace.connector.storage.text.MalformedRowException;
import dev.millrace.connector.storage.text.NumberSymbols;
import dev.millrace.connector.storage.text.TimeFormat;
import dev.millrace.connector.values.Numbers;
import dev.millrace.connector.values.ValueException;
import java.math.BigDecimal;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/**
 * A type that was found in the first rows of a column. Its values are read with more care than those of a declared type: a
 * number that would lose digits or leading zeros is malformed, and so is a date with a time of day.
 *
 * @param name of a {@link FieldType}
 * @param format of times; null for other types, and for iso-8601
 */
public record FoundType(String name, @Nullable String format) {

    public static final FoundType TEXT = new FoundType("string", null);
    static final FoundType WHOLE = new FoundType("int64", null);
    static final FoundType FRACTION = new FoundType("float64", null);
    static final FoundType DECIMAL = new FoundType("decimal", null);
    static final FoundType BOOLEAN = new FoundType("boolean", null);

    /** The largest whole number up to which JSON and spreadsheets keep each one apart. */
    private static final long WHOLE_MAX = 1L << 53;

    /** Doubles keep each number of so many digits apart. */
    static final int DOUBLE_DIGITS = 15;

    /** Parses the result of {@link #toString}. */
    public static FoundType parse(String text) {
        int blank = text.indexOf(' ');
        return blank < 0
                ? new FoundType(text, null)
                : new FoundType(text.substring(0, blank), text.substring(blank + 1));
    }

    /** Returns the type for a field. */
    public FieldType fieldType(String field, ZoneId zone, NumberSymbols symbols) {
        TimeFormat time =
                FieldType.needsFormat(name) ? TimeFormat.of(format == null ? TimeFormat.ISO_8601 : format, zone) : null;
        FieldType type = FieldType.of(name, time, symbols);
        if (equals(TEXT)) {
            return type;
        }
        boolean isFloat = equals(FRACTION);
        boolean isNumber = isFloat || equals(WHOLE) || name.startsWith(DECIMAL.name);
        return new FieldType(type.name(), type.builder(), (schema, text) -> {
            Object value;
            try {
                value = type.value(schema, text);
            } catch (MalformedRowException e) {
                throw unfit(
                        e.reason(), field, isNumber && new NumberSearch(symbols).add(text) ? DECIMAL.name : TEXT.name);
            }
            if (isNumber && Numbers.notFinite(text) == null) {
                String plain = symbols.plain(text);
                if (hasPrefix(plain) || (isFloat && !isDouble(plain))) {
                    throw unfit("would lose digits as " + name, field, hasPrefix(plain) ? TEXT.name : DECIMAL.name);
                }
            }
            if (value instanceof Inexact && name.equals("date")) {
                throw unfit("would lose its time of day as " + name, field, "timestamp");
            }
            return value;
        });
    }

    private static MalformedRowException unfit(String reason, String field, String wider) {
        return new MalformedRowException(
                reason + ", the type of the first rows (field." + field + ".type=" + wider + " would hold it)");
    }

    /** Returns whether a number in Java's format begins with a plus or a zero that its value lacks. */
    static boolean hasPrefix(String plain) {
        int first = plain.startsWith("-") ? 1 : 0;
        return plain.startsWith("+")
                || (plain.length() > first + 1 && plain.charAt(first) == '0' && isDigit(plain.charAt(first + 1)));
    }

    /** Returns whether a double holds a number in Java's format. */
    static boolean isDouble(String plain) {
        int first = plain.startsWith("-") ? 1 : 0;
        int digits = 0;
        for (int i = first; i < plain.length(); i++) {
            digits += isDigit(plain.charAt(i)) ? 1 : 0;
        }
        if (digits <= DOUBLE_DIGITS && !NumberCells.hasExponent(plain)) {
            return true;
        }
        if (digits == plain.length() - first) {
            return digits <= DOUBLE_DIGITS + 1 && Math.abs(Long.parseLong(plain)) <= WHOLE_MAX;
        }
        try {
            double value = Numbers.toFloat64(plain);
            return digits <= DOUBLE_DIGITS || BigDecimal.valueOf(value).compareTo(Numbers.toDecimal(plain)) == 0;
        } catch (ValueException e) {
            return false;
        }
    }

    static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    @Override
    public String toString() {
        return format == null ? name : name + " " + format;
    }
}
