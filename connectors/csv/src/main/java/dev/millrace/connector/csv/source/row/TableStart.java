package dev.millrace.connector.csv.source.row;

import java.util.Map;

/**
 * The detected start of a table.
 *
 * @param linesAbove physical lines above the header, such as a title
 * @param types the type of each column, if types are looked for
 */
public record TableStart(char separator, int linesAbove, Map<String, FoundType> types) {

    /** A table without special features. */
    public static final TableStart PLAIN = new TableStart(',', 0);

    public TableStart(char separator, int linesAbove) {
        this(separator, linesAbove, Map.of());
    }

    /** Returns whether the table is plain apart from its types. Called for each record, so it compares no objects. */
    public boolean isPlain() {
        return separator == ',' && linesAbove == 0;
    }

    public TableStart withTypes(Map<String, FoundType> found) {
        return new TableStart(separator, linesAbove, found);
    }
}
