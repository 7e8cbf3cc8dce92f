package dev.millrace.connector.jdbc.sql;

import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parts of a type's declaration, such as {@code timestamp(3) with time zone}.
 *
 * @param words in upper case, without the parentheses and their contents
 * @param numbers in the first parentheses
 */
public record DeclaredType(String text, String words, List<Integer> numbers) {

    private static final Pattern PARENTHESES = Pattern.compile("\\([^)]*\\)");
    private static final Pattern NUMBERS = Pattern.compile("\\( *(\\d{1,9}(?: *, *-?\\d{1,9})?) *\\)");
    private static final int MICROS = 6;

    public static DeclaredType of(String text) {
        Matcher numbers = NUMBERS.matcher(text);
        return new DeclaredType(
                text,
                PARENTHESES.matcher(text).replaceAll("").toUpperCase(Locale.ROOT),
                numbers.find()
                        ? Arrays.stream(numbers.group(1).split(",", -1))
                                .map(number -> Integer.valueOf(number.strip()))
                                .toList()
                        : List.of());
    }

    public int number(int index, int otherwise) {
        return index < numbers.size() ? numbers.get(index) : otherwise;
    }

    public ColumnType as(Kind kind) {
        return ColumnType.of(kind, text);
    }

    /** Returns a type whose number is its length. */
    public ColumnType withLength(Kind kind, int otherwise) {
        return ColumnType.of(kind, text, number(0, otherwise), 0);
    }

    /** Returns a type whose number is the digits after the second. */
    public ColumnType withFraction(Kind kind, int otherwise) {
        return ColumnType.of(kind, text, 0, number(0, otherwise));
    }

    public ColumnType decimal() {
        return ColumnType.of(Kind.DECIMAL, text, number(0, 0), number(1, 0));
    }

    public boolean isInterval() {
        return words.equals("INTERVAL") || words.startsWith("INTERVAL ");
    }

    public ColumnType interval(int fractionDigits) {
        int last = ColumnType.INTERVAL_FIELDS.indexOf(words.substring(words.lastIndexOf(' ') + 1));
        return ColumnType.of(
                Kind.INTERVAL, text, last < 0 ? ColumnType.INTERVAL_FIELDS.size() - 1 : last, fractionDigits);
    }

    /** Returns the type by its name in standard SQL. */
    public ColumnType standard() {
        return switch (words) {
            case "SMALLINT", "INTEGER", "BIGINT" -> as(Kind.WHOLE_NUMBER);
            case "NUMERIC", "DECIMAL" -> decimal();
            case "REAL" -> as(Kind.FLOAT32);
            case "DOUBLE PRECISION" -> as(Kind.FLOAT64);
            case "BOOLEAN" -> as(Kind.BOOLEAN);
            case "CHARACTER" -> withLength(Kind.PADDED_TEXT, 1);
            case "CHARACTER VARYING", "CHARACTER LARGE OBJECT" -> withLength(Kind.TEXT, 0);
            case "BINARY" -> withLength(Kind.PADDED_BYTES, 1);
            case "BINARY VARYING", "BINARY LARGE OBJECT" -> as(Kind.BYTES);
            case "DATE" -> as(Kind.DATE);
            case "TIME" -> withFraction(Kind.TIME, 0);
            case "TIME WITH TIME ZONE" -> withFraction(Kind.TIME_WITH_ZONE, 0);
            case "TIMESTAMP", "TIMESTAMP WITHOUT TIME ZONE" -> withFraction(Kind.TIMESTAMP, MICROS);
            case "TIMESTAMP WITH TIME ZONE" -> withFraction(Kind.TIMESTAMP_WITH_ZONE, MICROS);
            case "JSON" -> as(Kind.JSON);
            default -> as(Kind.OTHER);
        };
    }
}
