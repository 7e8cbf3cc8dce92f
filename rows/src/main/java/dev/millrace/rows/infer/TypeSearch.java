package dev.millrace.rows.infer;

import dev.millrace.rows.value.NumberSymbols;
import dev.millrace.rows.value.UsualText;
import java.time.LocalDate;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Finds the type of a column of text, one cell at a time. It joins the cells' traits in each notation that fits them all. Values that
 * could be codes instead of numbers stay text, and so do those that can be read in two ways. One thread.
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
    private static final Pattern CODES = Pattern.compile(
            "phone|telephone|telefon|tel|mobile|cell|fax|zip|zipcode|postal|postcode|plz|isbn|ean|gtin|iban|sku|barcode|ssn");

    /** The cells so far, in one notation. */
    private static final class Reading {
        final Notation notation;
        long traits;

        Reading(Notation notation, long traits) {
            this.notation = notation;
            this.traits = traits;
        }
    }

    private final Mode mode;
    private final boolean isNamedAsCode;
    private final boolean findsFormat;
    private final Reading numbers;
    private final Reading isoTimes = new Reading(Notation.ISO_TIMES, Traits.NONE);
    private final List<Reading> readings = new ArrayList<>();

    /** The {@linkplain #layout layouts} of numbers that the search has seen, each at its hash. Another such number adds nothing. */
    private final long[] layouts = new long[LAYOUTS];

    private long count;

    /** The length that all values have; 0 if they differ. */
    private int length;

    /** @param findsFormat whether numbers may have other separators than these symbols. Those of a key never do */
    public TypeSearch(String column, NumberSymbols symbols, Mode mode, boolean findsFormat) {
        this.mode = mode;
        this.isNamedAsCode = isNameOfCode(column);
        this.findsFormat = findsFormat && (mode == Mode.EXACT || mode == Mode.EXACT_GROWING) && !isNamedAsCode;
        this.numbers = new Reading(Notation.numbers(null, symbols), Traits.NONE);
        readings.addAll(List.of(numbers, isoTimes, new Reading(Notation.BOOLEANS, Traits.NONE)));
    }

    /** Notes a cell that does not stand for null. */
    public void add(String cell) {
        String text = isText() ? "" : cell.strip();
        if (text.isEmpty()) {
            return;
        }
        length = ++count == 1 || length == text.length() ? text.length() : 0;
        if (mode == Mode.PLAIN && count > TIMES_MAX && Traits.hasAny(readings.get(0).traits, Traits.DATE)) {
            isoTimes.traits |= Notation.ofIsoLayout(text);
            return;
        }
        long numbersBefore = numbers.traits;
        read(text);
        if (isText()) {
            addOtherNotations(numbersBefore, text);
            read(text);
        }
    }

    private void read(String text) {
        for (int i = readings.size() - 1; i >= 0; i--) {
            Reading reading = readings.get(i);
            reading.traits = reading.notation.reader().join(reading.traits, text);
            if (Traits.hasAny(reading.traits, Traits.TEXT)) {
                readings.remove(i);
            }
        }
    }

    /** The rarer notations are slow, so they are only tried once the usual ones have failed. */
    private void addOtherNotations(long numbersBefore, String text) {
        if (count == 1 && !FoundType.beginsWithYear(text)) {
            Notation.OTHER_TIMES.forEach(times -> readings.add(new Reading(times, Traits.NONE)));
        }
        for (Notation other : findsFormat ? Notation.OTHER_NUMBERS : List.<Notation>of()) {
            String signs = String.valueOf(other.format());
            if (signs.startsWith(".") || !Traits.hasAny(numbersBefore, Traits.POINT)) {
                readings.add(new Reading(other, numbersBefore));
            } else if (signs.endsWith(".")
                    && !Traits.hasAny(numbersBefore, Traits.DECIMAL_POINT | Traits.PRINTED_FLOAT)) {
                // The points so far have separated thousands.
                readings.add(new Reading(other, (numbersBefore & ~Traits.ANY_SCALE) | Traits.ofScale(0)));
            }
        }
    }

    /**
     * Notes a cell in ASCII if it is a usual time among times, or a number with the layout of an earlier one. Otherwise returns false,
     * and the caller must {@link #add} it.
     */
    public boolean addIfFamiliar(byte[] bytes, int start, int end) {
        if (Traits.kinds(isoTimes.traits) == Traits.DATE) {
            Temporal time = UsualText.time(bytes, start, end);
            if (time == null) {
                return false;
            }
            isoTimes.traits |= time instanceof LocalDate ? 0 : Traits.TIME_OF_DAY | Notation.ofFraction(time);
        } else {
            long layout = Traits.hasAny(numbers.traits, Traits.TEXT) ? 0 : layout(bytes, start, end);
            int slot = (int) (layout % LAYOUTS);
            if (layout == 0 || layouts[slot] != layout) {
                layouts[slot] = layout;
                return false;
            }
        }
        count++;
        return true;
    }

    /** Returns the places of digits, signs and a leading zero in a number that any type holds, in three bits each; 0 for other text. */
    private static long layout(byte[] bytes, int start, int end) {
        if (end - start > NumberTraits.FLOAT64_DIGITS) {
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
        return readings.isEmpty();
    }

    /** Returns the number of values, up to the first one that has made the column text. */
    public long count() {
        return count;
    }

    public FoundType type() {
        if (isText()) {
            return FoundType.TEXT;
        }
        FoundType type = typeOf(readings.get(0));
        boolean isDoubtful = type.isNumber() ? mayBeNoNumbers(type) : readings.size() > 1;
        return isDoubtful || type.name().equals(FoundType.TEXT.name()) ? FoundType.TEXT : type;
    }

    private FoundType typeOf(Reading reading) {
        Typing typing = mode == Mode.PLAIN ? Typing.PLAIN_CELLS : Typing.CELLS;
        return new FoundType(typing.typeName(reading.traits, mode != Mode.EXACT_GROWING), reading.notation.format());
    }

    private boolean mayBeNoNumbers(FoundType type) {
        boolean areWhole = Traits.scale(readings.get(0).traits) == 0;
        if (type.hasDecimalComma()) {
            // Digits with only points or blanks between them may be addresses or phone numbers. 1,234 has two meanings.
            return areWhole
                    || readings.stream()
                            .anyMatch(other ->
                                    String.valueOf(other.notation.format()).startsWith("."));
        } else if (mode == Mode.PLAIN) {
            // Long numbers of one length are names of things, such as phone numbers.
            return isNamedAsCode || (areWhole && length >= CODE_LENGTH_MIN);
        }
        boolean mayMergeKeys =
                mode == Mode.EXACT_KEY && List.of("decimal", "float64").contains(type.name());
        return mayMergeKeys || (areWhole && isNamedAsCode);
    }

    public static boolean isNameOfCode(String column) {
        return BETWEEN_WORDS
                .splitAsStream(column)
                .anyMatch(word -> CODES.matcher(word.toLowerCase(Locale.ROOT)).matches());
    }
}
