package dev.millrace.connector.csv.source;

import dev.millrace.connector.csv.source.row.ColumnWarnings;
import dev.millrace.connector.csv.source.row.TypeSearch;

/** The first cell that has made a column text. Judges by the cells around it whether that is a surprise. One thread. */
final class OddCell {
    /** After so many values of a type, any text is a surprise. */
    private static final int VALUES_BEFORE_MAX = 10;

    /** The lead of values with a type, or of those without one, that ends the count. */
    private static final int LEAD_MAX = 3;

    private final String text;
    private final String place;
    private final long valuesBefore;

    /** The cells that would have a type, less the others. */
    private long lead;

    OddCell(String text, String place, long valuesBefore) {
        this.text = text;
        this.place = place;
        this.valuesBefore = valuesBefore;
        this.lead = valuesBefore - 1;
    }

    boolean needsMore() {
        return Math.abs(lead) < LEAD_MAX;
    }

    /** @param search an unused one for the column */
    void addLater(String cell, TypeSearch search) {
        search.add(cell);
        lead += search.count() == 0 ? 0 : search.isText() ? -1 : 1;
    }

    /** Digits such as 01067 make a column of codes, which is as its user expects. */
    void maybeWarn(String column, ColumnWarnings warnings) {
        boolean isCode = text.strip().matches("\\+?\\d+") || TypeSearch.isNameOfCode(column);
        if (valuesBefore >= VALUES_BEFORE_MAX || (lead > 0 && !isCode)) {
            warnings.onTextAmongValues(column, text, place);
        }
    }
}
