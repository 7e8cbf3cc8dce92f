package dev.millrace.connector.csv.format;

import dev.millrace.connector.storage.text.CharsetBytes;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.Set;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.QuoteMode;

/**
 * The format of rows: RFC 4180 and its usual variations.
 *
 * @param quote {@link #NONE} when there are no quotes
 * @param escape {@link #NONE} when quotes inside quotes are doubled, as in RFC 4180
 */
public record CsvDialect(
        char separator, int quote, int escape, Charset charset, NullIndicator nulls, Set<Leniency> leniencies) {

    /** Stands for a missing character. No byte equals it. */
    public static final int NONE = 1000;

    /** Empty columns that mean null. The names are those of opencsv, which other connectors use. */
    public enum NullIndicator {
        NEITHER,
        EMPTY_SEPARATORS,
        EMPTY_QUOTES,
        BOTH;

        /** Returns whether an empty column has a meaning of its own. */
        public boolean isForSeparators() {
            return this == EMPTY_SEPARATORS || this == BOTH;
        }

        public boolean isForQuotes() {
            return this == EMPTY_QUOTES || this == BOTH;
        }
    }

    /** Tolerated deviations from the format. */
    public enum Leniency {
        /** Invalid bytes become replacement characters. Otherwise their row is malformed. */
        REPLACE_BAD_BYTES,
        /** Blanks around a column are removed, also before its quote. Otherwise they are text, as in RFC 4180. */
        IGNORE_BLANKS,
        /** Text outside quotes is dropped. */
        DROP_UNQUOTED_TEXT,
        /** Separators split the row in quotes too, and quotes around a column are dropped. */
        SPLIT_QUOTED_TEXT,
        /** The carriage return at the end of a row belongs to its last column. */
        KEEP_CARRIAGE_RETURN,
        /** The apostrophe that guards a formula is dropped. */
        RESTORE_FORMULAS,
        /** A line of separators is no row, also if empty columns are null. */
        SKIP_NULL_ROWS,
        /** Missing columns at the end of a row are empty, and so an empty line is a row. */
        FILL_SHORT_ROWS
    }

    /** Comma, double quotes, UTF-8. */
    public static final CsvDialect RFC_4180 =
            new CsvDialect(',', '"', NONE, StandardCharsets.UTF_8, NullIndicator.NEITHER);

    /** Creates a dialect without tolerated deviations. */
    public CsvDialect(char separator, int quote, int escape, Charset charset, NullIndicator nulls) {
        this(separator, quote, escape, charset, nulls, Set.of());
    }

    /**
     * Checks the dialect. Rows are found in the bytes before decoding, which makes positions exact for any charset.
     *
     * @throws IllegalArgumentException for a special character that is not ASCII or has two meanings, and for a charset
     *     that is neither UTF-16 nor a superset of ASCII
     */
    public CsvDialect {
        requireAscii("separator", separator);
        if (quote != NONE) {
            requireAscii("quote", quote);
        }
        if (escape != NONE) {
            requireAscii("escape", escape);
        }
        if (separator == quote || separator == escape || separator == '\n' || separator == '\r') {
            throw new IllegalArgumentException("the separator must differ from quote, escape and line ends");
        }
        if (quote == escape && quote != NONE) {
            throw new IllegalArgumentException("quote and escape must differ; a doubled quote needs no escape");
        }
        if (!CharsetBytes.isUtf16(charset) && !CharsetBytes.extendsAscii(charset)) {
            throw new IllegalArgumentException("charset " + charset
                    + " does not extend ASCII; convert the file, e.g. iconv -f " + charset + " -t UTF-8");
        }
        leniencies = Set.copyOf(leniencies);
    }

    private static void requireAscii(String what, int character) {
        if (character < 1 || character > 127) {
            throw new IllegalArgumentException("the " + what + " must be an ASCII character");
        }
    }

    public CsvDialect withSeparator(char other) {
        return new CsvDialect(other, quote, escape, charset, nulls, leniencies);
    }

    public CsvDialect withCharset(Charset other) {
        return new CsvDialect(separator, quote, escape, other, nulls, leniencies);
    }

    public CsvDialect ignoringBlanks() {
        Set<Leniency> more = EnumSet.of(Leniency.IGNORE_BLANKS);
        more.addAll(leniencies);
        return new CsvDialect(separator, quote, escape, charset, nulls, more);
    }

    public boolean replacesBadBytes() {
        return leniencies.contains(Leniency.REPLACE_BAD_BYTES);
    }

    public boolean ignoresBlanks() {
        return leniencies.contains(Leniency.IGNORE_BLANKS);
    }

    /** Returns the quote that protects text, or {@link #NONE}. */
    public int protectingQuote() {
        return leniencies.contains(Leniency.SPLIT_QUOTED_TEXT) ? NONE : quote;
    }

    /** Returns the format for a parser. It reads an empty column as null, unless that has quotes. */
    public CSVFormat format() {
        return CSVFormat.RFC4180
                .builder()
                .setDelimiter(separator)
                .setQuote(protectingQuote() == NONE ? null : (char) quote)
                .setEscape(escape == NONE ? null : (char) escape)
                .setIgnoreSurroundingSpaces(ignoresBlanks())
                .setIgnoreEmptyLines(false)
                .setQuoteMode(QuoteMode.ALL_NON_NULL)
                .get();
    }
}
