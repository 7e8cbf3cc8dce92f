package dev.millrace.connector.storage.text;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The distinct names of a file's columns.
 *
 * @param countMin the smallest number of columns in a row: unnamed ones at the end may be missing
 * @param isNumbered whether the header lacks names or repeats one
 * @param isExact whether a column is found only by the exact letters of its name
 */
public record ColumnNames(List<String> names, int countMin, boolean isNumbered, boolean isExact) {

    /**
     * Returns the names in a header without white space around them. An unnamed third column becomes {@code column3}, a
     * second {@code name} becomes {@code name_2}; numbers that the header already uses are skipped.
     *
     * @param header its columns; null for an empty one
     */
    public static ColumnNames of(List<@Nullable String> header) {
        List<String> given = new ArrayList<>();
        for (String cell : header) {
            given.add(cell == null ? "" : cell.strip());
        }
        Set<String> taken = new HashSet<>();
        given.forEach(name -> taken.add(folded(name)));
        Set<String> used = new HashSet<>();
        Map<String, Integer> lastNumbers = new HashMap<>();
        List<String> names = new ArrayList<>();
        int countMin = 0;
        for (String name : given) {
            if (name.isEmpty()) {
                String numbered = "column" + (names.size() + 1);
                names.add(taken.add(folded(numbered)) ? numbered : nextFree(numbered, taken, lastNumbers));
            } else {
                names.add(used.add(name) ? name : nextFree(name, taken, lastNumbers));
                countMin = names.size();
            }
        }
        return new ColumnNames(List.copyOf(names), countMin, !names.equals(given), false);
    }

    /** Returns whether each value of a row has a name, and each name a value. Further separators at the end say nothing. */
    public boolean fits(String[] row) {
        int filled = row.length;
        while (filled > names.size() && (row[filled - 1] == null || row[filled - 1].isBlank())) {
            filled--;
        }
        return filled >= countMin && filled <= names.size();
    }

    public ColumnNames exact() {
        return new ColumnNames(names, countMin, isNumbered, true);
    }

    /**
     * Returns the index of a column. Case matters only if it distinguishes two columns.
     *
     * @return -1 when there is none, or when several differ from the name in case only
     */
    public int indexOf(String name) {
        return isExact ? names.indexOf(name) : indexOf(names, name);
    }

    public static int indexOf(List<String> names, String name) {
        int exact = names.indexOf(name);
        if (exact >= 0) {
            return exact;
        }
        int found = -1;
        for (int i = 0; i < names.size(); i++) {
            if (names.get(i).equalsIgnoreCase(name)) {
                if (found >= 0) {
                    return -1;
                }
                found = i;
            }
        }
        return found;
    }

    private static String nextFree(String name, Set<String> taken, Map<String, Integer> lastNumbers) {
        int number = lastNumbers.getOrDefault(name, 1) + 1;
        while (!taken.add(folded(name + "_" + number))) {
            number++;
        }
        lastNumbers.put(name, number);
        return name + "_" + number;
    }

    private static String folded(String name) {
        return name.toLowerCase(Locale.ROOT);
    }
}
