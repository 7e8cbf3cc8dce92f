package dev.millrace.connector.csv.source.row;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds the type of a column in its first values. What could be a code instead of a number stays text, and so does a date that
 * can be read in two ways.
 */
public final class TypeSearch {

    /** More values are not compared with all formats of dates. */
    private static final int VALUES_MAX = 1000;

    private static final Pattern WHOLE = Pattern.compile("-?[0-9]+");
    private static final Pattern FRACTION = Pattern.compile("-?[0-9]+(\\.[0-9]+([eE][-+]?[0-9]+)?)?");
    /** Dates contain a separator. Without one they could be any number. */
    private static final Pattern ISO_LIKE = Pattern.compile("[0-9]{4}[-/].*");

    private static final Pattern WITH_TIME = Pattern.compile("[-/0-9]+[Tt ]");

    private static final Pattern NANOSECONDS = Pattern.compile(":[0-9]{2}[.,][0-9]{6}0*[1-9]");
    private static final Pattern MICROSECONDS = Pattern.compile(":[0-9]{2}[.,][0-9]{3}0*[1-9]");

    private static final int CODE_LENGTH_MIN = 9;
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}]+|(?<=\\p{Ll})(?=\\p{Lu})");
    /** Words in the names of columns with codes that look like numbers. */
    private static final Set<String> CODES = Set.of(
            "phone",
            "telephone",
            "telefon",
            "tel",
            "mobile",
            "cell",
            "fax",
            "zip",
            "zipcode",
            "postal",
            "postcode",
            "plz",
            "isbn",
            "ean",
            "gtin",
            "iban",
            "sku",
            "barcode",
            "ssn");

    private static final List<String> DATES =
            List.of("d/M/yyyy", "M/d/yyyy", "d.M.yyyy", "d-M-yyyy", "M-d-yyyy", "d MMM yyyy");
    private static final List<String> TIMES = List.of("H:mm", "H:mm:ss", "h:mm a", "h:mm:ss a");
    /** As Twitter and mail programs write it. */
    private static final List<String> OTHER_TIMES =
            List.of("EEE MMM d HH:mm:ss Z yyyy", "EEE, d MMM yyyy HH:mm:ss Z", "EEE, d MMM yyyy HH:mm:ss z");

    private record NumberFormat(NumberSymbols symbols, String settings) {}

    private static final NumberFormat THOUSANDS_POINT =
            new NumberFormat(new NumberSymbols(',', '.'), "csv.decimal.char=, and csv.thousands.char=.");

    private static final List<NumberFormat> DECIMAL_COMMA = List.of(
            new NumberFormat(new NumberSymbols(',', NumberSymbols.NONE), "csv.decimal.char=,"),
            THOUSANDS_POINT,
            new NumberFormat(new NumberSymbols(',', ' '), "csv.decimal.char=, and csv.thousands.char=32"));

    /** Common formats, by their decimal separator. */
    private static final List<List<NumberFormat>> OTHER_NUMBERS = List.of(
            DECIMAL_COMMA,
            List.of(
                    new NumberFormat(new NumberSymbols('.', ','), "csv.thousands.char=,"),
                    new NumberFormat(new NumberSymbols('.', '\''), "csv.thousands.char='")));

    private TypeSearch() {}

    /**
     * Finds the type.
     *
     * @param column its name
     * @param values without those that stand for null
     */
    public static FoundType find(String column, List<String> values, NumberSymbols symbols) {
        List<String> filled = filled(values);
        if (filled.isEmpty()) {
            return FoundType.TEXT;
        }
        if (filled.stream().allMatch(text -> text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false"))) {
            return FoundType.BOOLEAN;
        }
        FoundType number = number(filled, symbols);
        if (!number.equals(FoundType.TEXT)) {
            return isCode(column, filled) ? FoundType.TEXT : number;
        }
        return time(filled);
    }

    /** Returns a timestamp with as many digits after the second as the values have, and any other type as it is. */
    public static FoundType withAllDigits(FoundType type, List<String> values) {
        if (!type.name().equals("timestamp") || values.stream().noneMatch(MICROSECONDS.asPredicate())) {
            return type;
        }
        boolean hasNanos = values.stream().anyMatch(NANOSECONDS.asPredicate());
        return new FoundType(hasNanos ? "timestamp(9)" : "timestamp(6)", type.format());
    }

    private static FoundType number(List<String> values, NumberSymbols symbols) {
        boolean areWhole = true;
        for (String text : values) {
            String plain;
            try {
                plain = symbols.plain(text);
            } catch (NumberFormatException e) {
                return FoundType.TEXT;
            }
            if (!FRACTION.matcher(plain).matches() || !FoundType.keepsText(plain)) {
                return FoundType.TEXT;
            }
            areWhole &= WHOLE.matcher(plain).matches();
        }
        return areWhole ? FoundType.WHOLE : FoundType.FRACTION;
    }

    /** Returns whether numbers are names of things, such as phone numbers: long ones that all have the same length. */
    private static boolean isCode(String column, List<String> numbers) {
        boolean isNamedSo = Arrays.stream(BETWEEN_WORDS.split(column))
                .anyMatch(word -> CODES.contains(word.toLowerCase(Locale.ROOT)));
        int length = numbers.get(0).length();
        return isNamedSo
                || (length >= CODE_LENGTH_MIN
                        && numbers.stream()
                                .allMatch(text -> text.length() == length
                                        && WHOLE.matcher(text).matches()));
    }

    /**
     * Returns the settings with which values are numbers, although they are text in the default format. Returns several
     * where the values leave it open, as 1,234 does.
     */
    public static List<String> numberSettings(String column, List<String> values) {
        List<String> filled = filled(values);
        if (filled.isEmpty()
                || isCode(column, filled)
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

    private static FoundType time(List<String> all) {
        List<String> values = all.subList(0, Math.min(all.size(), VALUES_MAX));
        if (values.stream().allMatch(text -> ISO_LIKE.matcher(text).matches()) && fits(TimeFormat.ISO_8601, values)) {
            boolean areDates =
                    all.stream().noneMatch(text -> WITH_TIME.matcher(text).lookingAt());
            return new FoundType(areDates ? "date" : "timestamp", null);
        }
        List<FoundType> fitting = new ArrayList<>();
        for (String date : DATES) {
            addFitting("date", date, values, fitting);
            for (String time : TIMES) {
                addFitting("timestamp", date + " " + time, values, fitting);
            }
        }
        for (String format : OTHER_TIMES) {
            addFitting("timestamp", format, values, fitting);
        }
        return fitting.size() == 1 ? fitting.get(0) : FoundType.TEXT;
    }

    private static void addFitting(String type, String format, List<String> values, List<FoundType> fitting) {
        if (fits(format, values)) {
            fitting.add(new FoundType(type, format));
        }
    }

    private static boolean fits(String format, List<String> values) {
        TimeFormat time = TimeFormat.of(format, ZoneOffset.UTC);
        for (String text : values) {
            try {
                time.read(text);
            } catch (MalformedRowException e) {
                return false;
            }
        }
        return true;
    }
}
