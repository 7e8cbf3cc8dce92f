package dev.millrace.connector.csv.source.row;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/**
 * A row that is looked at to find out how a file is written.
 *
 * @param line    the line, from 1, in which it begins
 * @param columns none for a row that can't be split into columns
 */
record SampleRow(long line, String[] columns) {

    /** How many columns are left without the empty ones at the end. */
    int filledLength() {
        int length = columns.length;
        while (length > 0 && columns[length - 1].isBlank()) {
            length--;
        }
        return length;
    }

    boolean hasOneFilledColumn() {
        return Arrays.stream(columns).filter(cell -> !cell.isBlank()).count() == 1;
    }

    /** Whether it could be a header: several columns, each with a name of its own that is no number. */
    boolean namesColumns() {
        Set<String> names = new HashSet<>();
        for (int i = 0; i < columns.length; i++) {
            String name = columns[i];
            if (name.isBlank() || name.startsWith(" ") || isNumeric(i) || !names.add(name.toLowerCase(Locale.ROOT))) {
                return false;
            }
        }
        return names.size() > 1;
    }

    /** Whether the column begins as numbers and dates do. */
    boolean isNumeric(int column) {
        String text = columns[column].strip();
        int first = text.startsWith("-") ? 1 : 0;
        return first < text.length() && Character.isDigit(text.charAt(first));
    }

    /** Text that was cut at a comma goes on with a blank; a quoted column that was cut has one quote. */
    long tornColumns() {
        return Arrays.stream(columns)
                .filter(cell -> cell.startsWith(" ")
                        || cell.chars().filter(c -> c == '"').count() % 2 == 1)
                .count();
    }
}
