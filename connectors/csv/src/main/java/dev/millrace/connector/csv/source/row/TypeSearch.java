package dev.millrace.connector.csv.source.row;

import dev.millrace.connector.storage.text.NumberSymbols;
import dev.millrace.rows.value.UsualText;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the type of a column, one value at a time. Values that could be codes instead of numbers stay text, and so do dates that
 * can be read in two ways. One thread.
 */
public final class TypeSearch {

    /** The types that a search chooses among. */
    public enum Mode {
        /** Fractions are floats, and times have milliseconds. */
        PLAIN,
        /** Each value keeps its digits. */
        EXACT,
        /** The same, for values that are only the beginning of the input. */
        EXACT_GROWING,
        /** The same, and different texts such as 1.1 and 1.10 stay different. */
        EXACT_KEY
    }

    /** A plain search compares no more values with the formats of dates. */
    private static final int TIMES_MAX = 1000;

    private static final int CODE_LENGTH_MIN = 9;
    private static final int LAYOUTS = 31;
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

    private final String column;
    private final Mode mode;
    private final NumberSearch numbers;
    private final TimeSearch times = new TimeSearch();

    private boolean areBooleans = true;
    private boolean areNumbers = true;
    private boolean areTimes = true;
    private boolean mayBeOtherNumbers;

    /** Null until the usual format of numbers has failed. */
    private @Nullable OtherNumbers others;

    /** The {@linkplain #layout layouts} of numbers that the search has seen, each at its hash. Another such number adds nothing. */
    private final long[] layouts = new long[LAYOUTS];

    private long count;

    /** The length that all values have; 0 if they differ. */
    private int length;

    /** @param findsFormat whether numbers may have other separators than these symbols. Those of a key never do */
    public TypeSearch(String column, NumberSymbols symbols, Mode mode, boolean findsFormat) {
        this.mayBeOtherNumbers =
                findsFormat && (mode == Mode.EXACT || mode == Mode.EXACT_GROWING) && !isNameOfCode(column);
        this.column = column;
        this.mode = mode;
        this.numbers = new NumberSearch(symbols);
    }

    /** Notes a cell that does not stand for null. */
    public void add(String cell) {
        String text = isText() ? "" : cell.strip();
        if (text.isEmpty()) {
            return;
        }
        length = ++count == 1 || length == text.length() ? text.length() : 0;
        areBooleans = areBooleans && FoundType.isBoolean(text);
        areNumbers = areNumbers && numbers.add(text);
        if (!areNumbers && mayBeOtherNumbers) {
            others = others == null ? new OtherNumbers(numbers) : others;
            mayBeOtherNumbers = others.add(text);
        }
        if (areBooleans || areNumbers) {
            areTimes = false;
        } else if (mode == Mode.PLAIN && count > TIMES_MAX) {
            times.addUnchecked(text);
        } else {
            areTimes = areTimes && times.add(text);
        }
    }

    /** Notes a cell if it is a usual time among times, or a number with the layout of an earlier one. Otherwise returns false, and the caller must {@link #add} it. */
    public boolean addIfFamiliar(Cells cells, int column) {
        if (count > 0 && areTimes && !mayBeOtherNumbers) {
            boolean isUsual = times.addIfUsual(UsualText.time(cells.bytes(), cells.start(column), cells.end(column)));
            count += isUsual ? 1 : 0;
            return isUsual;
        }
        long layout = areNumbers ? layout(cells.bytes(), cells.start(column), cells.end(column)) : 0;
        if (layout == 0) {
            return false;
        }
        int slot = (int) (layout % LAYOUTS);
        if (layouts[slot] != layout) {
            layouts[slot] = layout;
            return false;
        }
        count++;
        return true;
    }

    /** Returns the places of digits, signs and a leading zero in a number that any type holds, in three bits each; 0 for other text. */
    private static long layout(byte[] bytes, int start, int end) {
        if (end - start > FoundType.DOUBLE_DIGITS) {
            return 0;
        }
        long layout = 0;
        for (int i = start; i < end; i++) {
            byte c = bytes[i];
            int kind = c >= '1' && c <= '9'
                    ? 1
                    : c == '0' ? (i < start + 2 ? 2 : 1) : c == '-' ? 3 : c == '.' ? 4 : c == ',' ? 5 : 0;
            if (kind == 0) {
                return 0;
            }
            layout = (layout << 3) | kind;
        }
        return layout;
    }

    /** Returns whether the column is text, whatever values follow. */
    public boolean isText() {
        return !areBooleans && !areNumbers && !areTimes && !mayBeOtherNumbers;
    }

    /** Returns the number of values, up to the first one that has made the column text. */
    public long count() {
        return count;
    }

    public FoundType type() {
        if (count == 0 || isText()) {
            return FoundType.TEXT;
        }
        if (areBooleans) {
            return FoundType.BOOLEAN;
        }
        if (areTimes) {
            return mode == Mode.PLAIN ? times.type() : times.exactType();
        }
        if (others != null) {
            return others.type(mode == Mode.EXACT);
        }
        if (mode == Mode.PLAIN) {
            // Long numbers of one length are names of things, such as phone numbers.
            boolean areCodes = isNameOfCode(column) || (numbers.areWhole() && length >= CODE_LENGTH_MIN);
            return areCodes ? FoundType.TEXT : numbers.type();
        }
        FoundType type = numbers.exactType(mode != Mode.EXACT_GROWING);
        boolean mayMergeKeys =
                mode == Mode.EXACT_KEY && (type.equals(FoundType.DECIMAL) || type.equals(FoundType.FRACTION));
        return mayMergeKeys || (numbers.areWhole() && isNameOfCode(column)) ? FoundType.TEXT : type;
    }

    public static boolean isNameOfCode(String column) {
        return Arrays.stream(BETWEEN_WORDS.split(column))
                .anyMatch(word -> CODES.contains(word.toLowerCase(Locale.ROOT)));
    }
}
