package dev.millrace.rows.connect.verify;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A row as its target keeps it. Values that are equal there have the same text, which users see. A missing column equals null.
 *
 * @param values one for each column
 */
@SuppressWarnings("ArrayRecordComponent") // There is one for each row, and rows are compared by their hashes.
public record TargetRow(Layout layout, @Nullable String[] values, Effect effect) {

    /**
     * The columns of similar rows, which should share one instance.
     *
     * @param columns keys first, in the same order in all rows of the table; the others in any order
     * @param keys the number of columns that name a row; with 0, all values do
     */
    public record Layout(String table, List<String> columns, int keys) {}

    /** What the row does to others with its key. A row that was read has the effect of the sink's own. */
    public enum Effect {
        ADDS,
        REPLACES,
        /** Deletes the row with its key or, without a key, one equal row. */
        DELETES,
        /** Deletes the row with its key, if that has these values. */
        RETRACTS;

        public boolean removes() {
            return this == DELETES || this == RETRACTS;
        }
    }
}
