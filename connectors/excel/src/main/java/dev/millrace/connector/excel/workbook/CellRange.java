package dev.millrace.connector.excel.workbook;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.dhatim.fastexcel.reader.CellAddress;
import org.jspecify.annotations.Nullable;

/**
 * A rectangle of cells, with both ends. Rows count from 1, as on a sheet, and columns from 0.
 *
 * @param firstRow 0 if the range names only columns
 */
public record CellRange(int firstRow, int firstColumn, int lastRow, int lastColumn) {

    private static final int OPEN = Integer.MAX_VALUE;

    private static final String CORNER = "([A-Z]{1,3})?([1-9]\\d{0,6})?";
    private static final Pattern RANGE = Pattern.compile(CORNER + "(?::" + CORNER + ")?");

    /**
     * Parses B7:F20, or a form with open sides: B7, B7:F, B:F or 7.
     *
     * @throws IllegalArgumentException for other text
     */
    public static CellRange parse(String text) {
        Matcher corners = RANGE.matcher(text.strip().replace("$", "").toUpperCase(Locale.ROOT));
        if (corners.matches()) {
            var range = new CellRange(
                    row(corners.group(2), 0),
                    column(corners.group(1), 0),
                    row(corners.group(4), OPEN),
                    column(corners.group(3), OPEN));
            if (range.firstRow <= range.lastRow && range.firstColumn <= range.lastColumn) {
                return range;
            }
        }
        throw new IllegalArgumentException(
                "is no range of cells; write its first cell, as B7, or both corners, as B7:F20");
    }

    private static int row(@Nullable String digits, int open) {
        return digits == null ? open : Integer.parseInt(digits);
    }

    private static int column(@Nullable String letters, int open) {
        return letters == null ? open : new CellAddress(letters + 1).getColumn();
    }

    /** Returns a cell's name, such as B7. */
    public static String nameOf(int row, int column) {
        return CellAddress.convertNumToColString(column) + row;
    }

    public boolean hasColumn(int column) {
        return firstColumn <= column && column <= lastColumn;
    }
}
