package dev.millrace.connector.csv.source.row;

import dev.millrace.connector.storage.text.NumberSymbols;
import java.util.List;

/** Finds the settings for numbers in the formats of other countries. */
public final class NumberFormats {

    /** @param signs the decimal separator, and that of thousands if there is one */
    record NumberFormat(String signs, NumberSymbols symbols, String settings) {
        NumberFormat(String signs, String settings) {
            this(signs, NumberFormats.symbols(signs), settings);
        }

        boolean hasDecimalComma() {
            return signs.startsWith(",");
        }
    }

    private static final NumberFormat THOUSANDS_POINT =
            new NumberFormat(",.", "csv.decimal.char=, and csv.thousands.char=.");

    private static final List<NumberFormat> DECIMAL_COMMA = List.of(
            new NumberFormat(",", "csv.decimal.char=,"),
            THOUSANDS_POINT,
            new NumberFormat(", ", "csv.decimal.char=, and csv.thousands.char=32"));

    /** Common formats, by their decimal separator. */
    private static final List<List<NumberFormat>> OTHER_NUMBERS = List.of(
            DECIMAL_COMMA,
            List.of(new NumberFormat(".,", "csv.thousands.char=,"), new NumberFormat(".'", "csv.thousands.char='")));

    private NumberFormats() {}

    /** Returns the formats besides the usual one, the simplest first. */
    static List<NumberFormat> others() {
        return OTHER_NUMBERS.stream().flatMap(List::stream).toList();
    }

    /** Reads the format of a {@link FoundType}: the decimal separator, and that of thousands if there is one. */
    static NumberSymbols symbols(String signs) {
        return new NumberSymbols(signs.charAt(0), signs.length() == 1 ? NumberSymbols.NONE : signs.charAt(1));
    }

    /**
     * Returns the settings with which values are numbers, although they are text in the default format. Returns several
     * where the values leave it open, as 1,234 does.
     */
    public static List<String> numberSettings(String column, List<String> values) {
        List<String> filled = filled(values);
        if (filled.isEmpty()
                || TypeSearch.isNameOfCode(column)
                || !number(filled, NumberSymbols.PLAIN).equals(FoundType.TEXT)) {
            return List.of();
        }
        // The first format of each decimal separator that fits is the simplest.
        return OTHER_NUMBERS.stream()
                .flatMap(formats -> formats.stream()
                        .filter(format -> !number(filled, format.symbols()).equals(FoundType.TEXT))
                        .limit(1))
                .map(NumberFormat::settings)
                .toList();
    }

    /** Returns whether values can be read as numbers with a decimal comma. */
    public static boolean hasDecimalCommas(List<String> values) {
        List<String> filled = filled(values);
        return filled.stream().anyMatch(text -> text.contains(","))
                && DECIMAL_COMMA.stream()
                        .anyMatch(format -> number(filled, format.symbols()).equals(FoundType.FRACTION));
    }

    /**
     * Returns the settings for both readings of fractions whose points could all separate thousands, as in 1.500. Returns
     * none for other values.
     */
    public static List<String> pointSettings(List<String> values) {
        List<String> filled = filled(values);
        boolean isOpen = number(filled, THOUSANDS_POINT.symbols()).equals(FoundType.WHOLE)
                && number(filled, NumberSymbols.PLAIN).equals(FoundType.FRACTION);
        return isOpen ? List.of(THOUSANDS_POINT.settings(), "csv.decimal.char=.") : List.of();
    }

    private static List<String> filled(List<String> values) {
        return values.stream()
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .toList();
    }

    private static FoundType number(List<String> values, NumberSymbols symbols) {
        NumberSearch search = new NumberSearch(symbols);
        return values.stream().allMatch(search::add) ? search.type() : FoundType.TEXT;
    }
}
