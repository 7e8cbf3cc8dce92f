package dev.millrace.connector.csv.source.row;

import java.util.HashMap;
import java.util.Map;

/**
 * The detected start of a table.
 *
 * @param linesAbove physical lines above the header, such as a title
 * @param types the type of each column, if types are looked for
 * @param isPadded whether a blank follows each separator, and is no part of the cell
 */
public record TableStart(char separator, int linesAbove, Map<String, FoundType> types, boolean isPadded) {

    /** A table without special features. */
    public static final TableStart PLAIN = new TableStart(',', 0);

    private static final String SEPARATOR = "separator";
    private static final String LINES_ABOVE = "lines.above";
    private static final String PADDED = "padded";
    private static final String TYPE_OF = "type.";

    public TableStart(char separator, int linesAbove) {
        this(separator, linesAbove, Map.of(), false);
    }

    /** Returns whether the table is plain apart from its types.  */
    public boolean isPlain() {
        return separator == ',' && linesAbove == 0 && !isPadded;
    }

    public TableStart withTypes(Map<String, FoundType> found) {
        return new TableStart(separator, linesAbove, found, isPadded);
    }

    /** Reads the result of {@link #toFormatState}. */
    public static TableStart ofFormatState(Map<String, Object> formatState) {
        Map<String, FoundType> types = new HashMap<>();
        formatState.forEach((key, value) -> {
            if (key.startsWith(TYPE_OF) && value instanceof String type) {
                types.put(key.substring(TYPE_OF.length()), FoundType.parse(type));
            }
        });
        if (formatState.get(SEPARATOR) instanceof String separator && separator.length() == 1) {
            if (!(formatState.get(LINES_ABOVE) instanceof Number lines) || lines.intValue() < 0) {
                throw new IllegalArgumentException("the stored offset has no valid '" + LINES_ABOVE + "'");
            }
            return new TableStart(
                    separator.charAt(0), lines.intValue(), types, Boolean.TRUE.equals(formatState.get(PADDED)));
        }
        return PLAIN.withTypes(types);
    }

    /** Returns the entries for a source offset. */
    public Map<String, Object> toFormatState() {
        Map<String, Object> formatState = new HashMap<>();
        if (!isPlain()) {
            formatState.put(SEPARATOR, String.valueOf(separator));
            formatState.put(LINES_ABOVE, (long) linesAbove);
        }
        if (isPadded) {
            formatState.put(PADDED, true);
        }
        types.forEach((column, type) -> formatState.put(TYPE_OF + column, type.toString()));
        return formatState;
    }
}
