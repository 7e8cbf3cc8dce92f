package dev.millrace.connector.csv.source.row;

import java.util.List;
import java.util.stream.IntStream;

/** Distinguishes titles above a table, such as "Members 2024", from its header, such as "id,name". */
final class TitleSearch {

    private static final int TITLES_MAX = 10;
    /** The number of rows of values that overrule another good reading of the first row. */
    private static final int PROOF_ROWS = 3;

    private TitleSearch() {}

    /** Returns the index of the header; 0 unless the rows above it are clearly titles. */
    static int headerIndex(char separator, List<SampleRow> rows) {
        for (int i = 1; i < Math.min(rows.size(), TITLES_MAX + 1); i++) {
            if (rows.get(i).namesColumns()) {
                return isClear(separator, rows, i) ? i : 0;
            }
        }
        return 0;
    }

    /** Returns whether the first row names so few of its columns that it may be a title. */
    static boolean isDoubtful(List<SampleRow> rows) {
        if (rows.size() < 2 || rows.get(0).columns().length < 2) {
            return false;
        }
        SampleRow first = rows.get(0);
        SampleRow second = rows.get(1);
        boolean looksLikeTitle = second.namesColumns() || (first.hasOneFilledColumn() && first.columns().length > 2);
        return looksLikeTitle && second.filledLength() > first.filledLength();
    }

    private static boolean isClear(char separator, List<SampleRow> rows, int header) {
        int columnCount = rows.get(header).columns().length;
        List<SampleRow> titles = rows.subList(0, header);
        List<SampleRow> values = rows.subList(header + 1, rows.size());
        if (!titles.stream().allMatch(row -> row.filledLength() > 0 && row.filledLength() < columnCount)
                || !values.stream().allMatch(row -> row.columns().length == columnCount)) {
            return false;
        }
        boolean isApart = rows.get(header).line() - rows.get(header - 1).line() > 1;
        // Rows with more columns than the first one have no other good reading. Rows without commas do: as one column.
        boolean isShort = separator == ',' && titles.stream().allMatch(row -> row.columns().length < columnCount);
        int proofRows = isApart || isShort ? 1 : PROOF_ROWS;
        return values.size() >= proofRows
                && IntStream.range(0, columnCount)
                        .anyMatch(column -> values.stream().allMatch(row -> row.isNumeric(column)));
    }
}
