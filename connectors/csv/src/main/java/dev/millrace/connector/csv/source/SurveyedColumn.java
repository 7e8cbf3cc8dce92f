package dev.millrace.connector.csv.source;

import dev.millrace.connector.csv.source.row.ColumnWarnings;
import dev.millrace.connector.csv.source.row.RowCells;
import dev.millrace.rows.infer.FoundType;
import dev.millrace.rows.infer.TypeSearch;
import org.jspecify.annotations.Nullable;

/** Searches the type of a column. If a cell makes it text, the cells around that one tell whether this is a surprise. One thread. */
final class SurveyedColumn {

    /** After so many values of a type, any text is a surprise. */
    private static final int VALUES_BEFORE_MAX = 10;

    /** The lead of values with a type, or of those without one, that ends the count. */
    private static final int LEAD_MAX = 3;

    private final String name;
    private final TypeSearch search;
    private String oddCell = "";
    private String oddPlace = "";

    /** From the odd cell on: the cells that would have a type, less the others. */
    private long lead;

    SurveyedColumn(String name, TypeSearch search) {
        this.name = name;
        this.search = search;
    }

    boolean needsMore() {
        return Math.abs(lead) < LEAD_MAX;
    }

    void add(RowCells row, int index, FileHeader header, long line) {
        String cell = search.addIfFamiliar(row.bytes(), row.start(index), row.end(index)) ? null : row.text(index);
        if (cell == null || cell.isBlank()) {
            return;
        }
        if (search.isText()) {
            TypeSearch alone = header.config().typeSearch(name);
            alone.add(cell);
            lead += alone.isText() ? -1 : 1;
            return;
        }
        search.add(cell);
        if (search.isText()) {
            oddCell = cell;
            oddPlace = header.file().path() + ":" + line;
            lead = search.count() - 2;
        }
    }

    /** Warns of a surprise, and returns the type; null without a value. Digits such as 01067 are codes, as their user expects. */
    @Nullable
    FoundType report(ColumnWarnings warnings) {
        boolean isCode = oddCell.strip().matches("\\+?\\d+") || TypeSearch.isNameOfCode(name);
        if (search.isText() && (search.count() > VALUES_BEFORE_MAX || (lead > 0 && !isCode))) {
            warnings.onTextAmongValues(name, oddCell, oddPlace);
        }
        return search.count() == 0 ? null : search.type();
    }
}
