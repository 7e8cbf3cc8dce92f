package dev.millrace.connector.csv.source.row;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * The first rows of a file, split by one separator, with the evidence for it.
 *
 * @param columnCount of the table
 * @param values the rows below the header
 */
record TableReading(char separator, List<SampleRow> rows, int headerIndex, int columnCount, List<SampleRow> values) {

    /** Orders readings by their evidence; the best one is greatest. */
    static final Comparator<TableReading> BY_EVIDENCE = Comparator.comparingDouble(TableReading::regularity)
            .thenComparing(Comparator.comparingLong(TableReading::tornColumns).reversed())
            .thenComparingInt(TableReading::columnCount);

    /** Returns whether the separator creates columns, and most rows have the same number of them. */
    boolean isTable() {
        return columnCount > 1 && (values.isEmpty() || regularity() > 0.5);
    }

    /** Returns whether a blank follows each separator of the header, and most of the others. A quote may come without one. */
    boolean isPadded() {
        return !values.isEmpty() && paddedShare(List.of(rows.get(headerIndex))) == 1 && paddedShare(values) > 0.5;
    }

    private static double paddedShare(List<SampleRow> of) {
        return of.stream()
                .flatMap(row ->
                        Arrays.stream(row.columns()).limit(row.filledLength()).skip(1))
                .mapToInt(cell -> cell.startsWith(" ") ? 1 : 0)
                .average()
                .orElse(0);
    }

    private double regularity() {
        long regular = values.stream().filter(this::isRegular).count();
        return values.isEmpty() ? 0 : (double) regular / values.size();
    }

    private boolean isRegular(SampleRow row) {
        return row.columns().length >= columnCount && row.filledLength() <= columnCount;
    }

    private long tornColumns() {
        return rows.stream().mapToLong(SampleRow::tornColumns).sum();
    }
}
