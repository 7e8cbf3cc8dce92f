package dev.millrace.connector.csv.source.row;

import dev.millrace.connector.csv.format.CsvDialect;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Decides which empty cells are null, and notes the columns in which a file distinguishes more than the settings. One thread. */
final class EmptyCells {

    private final CsvDialect.NullIndicator nulls;
    private final BitSet quotedColumns = new BitSet();
    private final BitSet bareColumns = new BitSet();

    EmptyCells(CsvDialect.NullIndicator nulls) {
        this.nulls = nulls;
    }

    @Nullable
    String value(int column, boolean isQuoted) {
        if (nulls == CsvDialect.NullIndicator.NEITHER) {
            (isQuoted ? quotedColumns : bareColumns).set(column);
        }
        return (isQuoted ? nulls.isForQuotes() : nulls.isForSeparators()) ? null : "";
    }

    /** Returns the columns that have empty cells with and without quotes, although neither is null. */
    BitSet mixedColumns() {
        BitSet mixed = (BitSet) quotedColumns.clone();
        mixed.and(bareColumns);
        return mixed;
    }
}
