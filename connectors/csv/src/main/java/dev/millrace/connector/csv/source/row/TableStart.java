package dev.millrace.connector.csv.source.row;

import java.util.HashMap;
import java.util.Map;

/**
 * The detected start of a table.
 *
 * @param linesAbove physical lines above the header, such as a title
 * @param isPadded whether a blank follows each separator, and is no part of the cell
 */
public record TableStart(char separator, int linesAbove, boolean isPadded) {

    /** A table without special features. */
    public static final TableStart PLAIN = new TableStart(',', 0);

    private static final String SEPARATOR = "separator";
    private static final String LINES_ABOVE = "lines.above";
    private static final String PADDED = "padded";

    public TableStart(char separator, int linesAbove) {
        this(separator, linesAbove, false);
    }

    /** Reads the result of {@link #toFormatState}. */
    public static TableStart ofFormatState(Map<String, Object> formatState) {

        if (formatState.get(SEPARATOR) instanceof String separator && separator.length() == 1) {
            if (!(formatState.get(LINES_ABOVE) instanceof Number lines) || lines.intValue() < 0) {
                throw new IllegalArgumentException("the stored offset has no valid '" + LINES_ABOVE + "'");
            }
            return new TableStart(separator.charAt(0), lines.intValue(), Boolean.TRUE.equals(formatState.get(PADDED)));
        }
        return PLAIN;
    }

    /** Returns the entries for a source offset. */
    public Map<String, Object> toFormatState() {
        Map<String, Object> formatState = new HashMap<>();
        if (!equals(PLAIN)) {
            formatState.put(SEPARATOR, String.valueOf(separator));
            formatState.put(LINES_ABOVE, (long) linesAbove);
        }
        if (isPadded) {
            formatState.put(PADDED, true);
        }
        return formatState;
    }
}
