package dev.millrace.connector.excel.table;

import dev.millrace.connector.excel.workbook.CellRange;
import dev.millrace.connector.excel.workbook.SheetRow;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells titles from the header, and the header from values, by the top rows of a sheet. In doubt it takes a higher row for the header:
 * wrong names are plain to see, and lost rows are not. Its methods name a row by its index in the sample.
 */
final class HeaderSearch {

    /** The rows at the top of a sheet that a search looks at. */
    static final int SAMPLE_ROWS = 50;

    private static final int TITLES_MAX = 12;

    /** More rows above the last one are a list with a note below it, and no titles of an empty table. */
    private static final int BARE_TITLES_MAX = 2;

    private static final int HEADER_ROWS_MAX = 3;
    private static final long YEAR_MIN = 1900;
    private static final long YEAR_MAX = 2200;

    private final List<SheetRow> top;

    HeaderSearch(List<SheetRow> top) {
        this.top = top;
    }

    /** Returns the number of rows above the header. Each is narrower than the table. */
    int countTitles() {
        long usual = usualWidth();
        int firstFull = 0;
        while (width(firstFull) < usual) {
            firstFull++;
        }
        if (firstFull > TITLES_MAX) {
            return 0;
        }
        // Without a clear header, only an empty row tells several titles from the first rows of a table.
        boolean isClear = isClearHeader(firstFull);
        boolean mayHaveTitles = firstFull <= 1 || !touchesNext(firstFull - 1);
        int titles = 0;
        while (titles < firstFull
                && !namesGroups(titles)
                && !beginsTable(titles)
                && (isClear || (mayHaveTitles && width(titles) * 2 <= usual && !namesSomeColumns(titles)))) {
            titles++;
        }
        return titles;
    }

    /** Returns the width that a third of the rows reach, and at least two, so that notes beside a few rows don't count. */
    private long usualWidth() {
        int last = top.size() - 1;
        if (last <= BARE_TITLES_MAX
                && isClearHeader(last)
                && top.stream().limit(last).allMatch(title -> width(title) * 2 <= width(last))) {
            return width(last); // A table without rows, below its titles.
        }
        return top.stream()
                .map(HeaderSearch::width)
                .sorted(Comparator.reverseOrder())
                .toList()
                .get(Math.min(last, Math.max(1, last / 3)));
    }

    /** Such a row has only names, and follows an empty row or precedes values. */
    private boolean isClearHeader(int row) {
        return hasOnlyNames(top.get(row)) && ((row > 0 && !touchesNext(row - 1)) || valuesFollow(row));
    }

    /** A table may stand above a wider one. Two lines such as "Customer, ACME" and "Year, 2026" are too few for that. */
    private boolean beginsTable(int row) {
        boolean isLabel = top.get(row).get(firstColumn(row)) instanceof String text
                && text.strip().endsWith(":");
        return !isLabel
                && width(row) > 1
                && hasOnlyNames(top.get(row))
                && touchesNext(row)
                && touchesNext(row + 1)
                && width(row + 1) == width(row)
                && width(row + 2) == width(row);
    }

    /** An example is "id" and "name" above three columns. Pandas leaves its first column without a name, also if there are only two. */
    private boolean namesSomeColumns(int row) {
        boolean skipsIndex = width(row + 1) == 2 && firstColumn(row) > firstColumn(row + 1);
        return touchesNext(row) && (width(row) > 1 || skipsIndex) && hasOnlyNames(top.get(row));
    }

    /**
     * Returns whether a row has the names of groups, such as "2025" merged above "Q1" and "Q2". Without evidence for that, the next row must
     * look like a header, and may stand only below merged names.
     */
    private boolean namesGroups(int row) {
        return surelyNamesGroups(row)
                || (mayNameGroups(row)
                        && isClearHeader(row + 1)
                        && cellsAboveNames(row) <= groupsIn(row).size());
    }

    /** Either one of its cells is merged with that below, or its groups have the same names below them, or values stand below those. */
    private boolean surelyNamesGroups(int row) {
        List<List<@Nullable Object>> names = groupsIn(row).stream()
                .map(group -> columnsIn(group, row + 1)
                        .<@Nullable Object>mapToObj(top.get(row + 1)::get)
                        .toList())
                .toList();
        boolean repeatsNames = names.stream()
                .anyMatch(group -> Collections.frequency(names, group) > 1 && new HashSet<>(group).size() > 1);
        return (!names.isEmpty()
                        && mergesIn(row)
                                .anyMatch(
                                        cells -> cells.lastRow() > top.get(row).number()))
                || (mayNameGroups(row) && (repeatsNames || (isMostlyGroups(row) && valuesFollowNames(row + 1))));
    }

    private boolean mayNameGroups(int row) {
        return !groupsIn(row).isEmpty()
                && hasOnlyNames(top.get(row + 1))
                && !(width(row) == 1 && firstColumn(row) <= firstColumn(row + 1)); // That is a title.
    }

    private Stream<CellRange> mergesIn(int row) {
        return top.get(row).merged().stream()
                .filter(merged -> merged.value() != null)
                .map(SheetRow.Merged::range);
    }

    /** Returns a row's merged cells that stand above several values. */
    private List<CellRange> groupsIn(int row) {
        return mergesIn(row)
                .filter(group -> touchesNext(row) && columnsIn(group, row + 1).count() > 1)
                .toList();
    }

    private IntStream columnsIn(CellRange range, int row) {
        return top.get(row).filledColumns().filter(range::hasColumn);
    }

    /** Returns whether at least half of the cells above the next row's names are merged. A title may have one merged cell among others. */
    private boolean isMostlyGroups(int row) {
        return mergesIn(row).count() * 2 >= cellsAboveNames(row);
    }

    private long cellsAboveNames(int row) {
        return top.get(row)
                .filledColumns()
                .filter(column -> top.get(row + 1).get(column) != null)
                .count();
    }

    /** Returns the header that begins at a row. */
    Header headerAt(int first) {
        int end = first + 1;
        int doubtful = 0;
        while (end < first + HEADER_ROWS_MAX && namesGroups(end - 1)) {
            doubtful = surelyNamesGroups(end - 1) ? doubtful : top.get(end).number();
            end++;
        }
        if (end > first + 1 && namesIndex(first, end)) {
            end++;
        } else if (doubtful == 0 && mayNameGroups(end - 1)) {
            doubtful = top.get(end).number();
        }
        return new Header(List.copyOf(top.subList(first, end)), doubtful);
    }

    /** Returns a header with so many rows of the sheet, of which some may be empty. */
    Header headerAt(int first, int rows) {
        int end = top.get(first).number() + rows;
        return new Header(
                top.stream().skip(first).filter(row -> row.number() < end).toList(), 0);
    }

    /** Pandas writes the name of a frame's index in a row of its own, below the names of the other columns. */
    private boolean namesIndex(int first, int row) {
        var above = new Header(top.subList(first, row), 0);
        return touchesNext(row - 1)
                && touchesNext(row)
                && hasOnlyNames(top.get(row))
                && top.get(row)
                        .filledColumns()
                        .allMatch(column -> above.nameOf(column).isEmpty());
    }

    private boolean touchesNext(int row) {
        return row + 1 < top.size() && top.get(row + 1).number() == top.get(row).number() + 1;
    }

    private boolean valuesFollow(int row) {
        return columnsWithValuesBelow(row).findAny().isPresent();
    }

    /** A number below an empty cell proves nothing, since a row of values may lack that one. */
    private boolean valuesFollowNames(int row) {
        return columnsWithValuesBelow(row).anyMatch(column -> top.get(row).get(column) != null);
    }

    /** A year or a date counts as a value if it stands below text. */
    private IntStream columnsWithValuesBelow(int row) {
        if (row + 1 == top.size()) {
            return IntStream.empty();
        }
        SheetRow next = top.get(row + 1);
        return next.filledColumns()
                .filter(column -> !isName(next.get(column))
                        || (!(next.get(column) instanceof String)
                                && top.get(row).get(column) instanceof String));
    }

    static boolean hasOnlyNames(SheetRow row) {
        return row.filledColumns().allMatch(column -> isName(row.get(column)));
    }

    /** Years and days name the columns of many plans. */
    private static boolean isName(@Nullable Object value) {
        return value instanceof String
                || value instanceof LocalDate
                || (value instanceof LocalDateTime day && day.toLocalTime().equals(LocalTime.MIDNIGHT))
                || (value instanceof Long year && year >= YEAR_MIN && year <= YEAR_MAX);
    }

    private long width(int row) {
        return width(top.get(row));
    }

    private static long width(SheetRow row) {
        return row.filledColumns().count();
    }

    private int firstColumn(int row) {
        return top.get(row).filledColumns().findFirst().orElseThrow();
    }
}
