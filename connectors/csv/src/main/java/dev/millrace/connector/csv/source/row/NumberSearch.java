package dev.millrace.connector.csv.source.row;

import dev.millrace.connector.storage.text.NumberSymbols;
import org.jspecify.annotations.Nullable;

/** Finds the type of number that holds the values of a column, one value at a time. One thread. */
final class NumberSearch {

    /** The digits on each side of the point that the decimal columns of all databases hold. */
    private static final int DECIMAL_DIGITS_MAX = 30;

    /** One digit after the point is often the shortest form of a value that may have more. */
    private static final int FIXED_SCALE_MIN = 2;

    private static final int GROUP_DIGITS = 3;

    private final NumberSymbols symbols;

    private boolean areDoubles = true;
    private boolean areLongs = true;
    private boolean mayBeThousands = true;
    private boolean hasExponent;
    private boolean hasExponentWithoutPoint;
    private int wholeDigitsMax;
    private int digitsMax;
    private int scaleMin = Integer.MAX_VALUE;
    private int scaleMax;

    NumberSearch(NumberSymbols symbols) {
        this.symbols = symbols;
    }

    /** Notes a value. Returns false if it is no number, or has a form that no number keeps, such as a leading zero. */
    boolean add(String text) {
        String plain;
        try {
            plain = symbols.plain(text);
        } catch (NumberFormatException e) {
            return false;
        }
        int first = plain.startsWith("-") ? 1 : 0;
        int point = endOfDigits(plain, first);
        boolean hasPoint = plain.startsWith(".", point);
        int end = hasPoint ? endOfDigits(plain, point + 1) : point;
        if (point == first || end == point + 1 || FoundType.hasPrefix(plain)) {
            return false;
        }
        if (end < plain.length()) {
            if (!isExponent(plain, end, hasPoint)) {
                return false;
            }
            hasExponent = true;
            hasExponentWithoutPoint |= !hasPoint;
        }
        int scale = hasPoint ? end - point - 1 : 0;
        mayBeThousands &=
                !hasPoint || (scale == GROUP_DIGITS && point - first <= GROUP_DIGITS && plain.charAt(first) != '0');
        wholeDigitsMax = Math.max(wholeDigitsMax, point - first);
        digitsMax = Math.max(digitsMax, point - first + scale);
        scaleMin = Math.min(scaleMin, scale);
        scaleMax = Math.max(scaleMax, scale);
        areDoubles = areDoubles && FoundType.isDouble(plain);
        areLongs = areLongs && point == plain.length() && isLong(plain);
        return true;
    }

    /** Goes on with a search in the usual format as one in another. Returns null if that doesn't fit the values so far. */
    @Nullable
    NumberSearch in(NumberFormats.NumberFormat format) {
        boolean regroups = format.hasDecimalComma() && scaleMax > 0;
        if (regroups && !(mayBeThousands && !hasExponent && format.signs().contains("."))) {
            return null;
        }
        var other = new NumberSearch(format.symbols());
        other.areDoubles = areDoubles;
        other.areLongs = areLongs;
        other.hasExponent = hasExponent;
        other.hasExponentWithoutPoint = hasExponentWithoutPoint;
        other.digitsMax = digitsMax;
        other.wholeDigitsMax = regroups ? digitsMax : wholeDigitsMax;
        other.scaleMin = regroups ? 0 : scaleMin;
        other.scaleMax = regroups ? 0 : scaleMax;
        return other;
    }

    boolean areWhole() {
        return scaleMax == 0 && !hasExponent;
    }

    /** Returns int64 or float64 if a double holds each value, and else text. */
    FoundType type() {
        if (!areDoubles || hasExponentWithoutPoint) {
            return FoundType.TEXT;
        }
        return areWhole() ? FoundType.WHOLE : FoundType.FRACTION;
    }

    /**
     * Returns the type that keeps the digits of each value, trailing zeros included.
     *
     * @param isComplete whether the search has seen all values that are expected, so that their scale may be fixed
     */
    FoundType exactType(boolean isComplete) {
        if (areLongs) {
            return FoundType.WHOLE;
        }
        boolean isShort = digitsMax <= FoundType.DOUBLE_DIGITS;
        // A program has printed its doubles.
        if (hasExponent || (areDoubles && !isShort && scaleMin != scaleMax)) {
            return areDoubles ? FoundType.FRACTION : FoundType.TEXT;
        }
        if (isComplete && isShort && scaleMin == scaleMax && scaleMax >= FIXED_SCALE_MIN) {
            return new FoundType("decimal(" + scaleMax + ")", null);
        }
        return Math.max(wholeDigitsMax, scaleMax) <= DECIMAL_DIGITS_MAX ? FoundType.DECIMAL : FoundType.TEXT;
    }

    private static int endOfDigits(String text, int from) {
        int end = from;
        while (end < text.length() && FoundType.isDigit(text.charAt(end))) {
            end++;
        }
        return end;
    }

    /** Without a point or a sign, as in 12E5, the value could be a code. */
    private static boolean isExponent(String plain, int from, boolean hasPoint) {
        boolean hasSign = plain.startsWith("-", from + 1) || plain.startsWith("+", from + 1);
        int first = from + (hasSign ? 2 : 1);
        return Character.toLowerCase(plain.charAt(from)) == 'e'
                && (hasPoint || hasSign)
                && first < plain.length()
                && endOfDigits(plain, first) == plain.length();
    }

    private static boolean isLong(String digits) {
        try {
            Long.parseLong(digits);
            return true;
        } catch (NumberFormatException e) {
            return false;
        }
    }
}
