package dev.millrace.connector.storage.sink.row;

import dev.millrace.connector.support.BadRowException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The columns of a file, in order. A record with new fields adds them at the end; the next file then begins with them. */
public final class Columns {

    /** The number of columns in a spreadsheet. A topic that exceeds it uses data as field names. */
    static final int COUNT_MAX = 16_384;

    /** The longest header that the CSV source reads by default. */
    private static final int NAMES_LENGTH_MAX = 1 << 20;

    /** The memory of a column without the characters of its name. */
    private static final int COLUMN_BYTES = 128;

    private final List<String> names = new ArrayList<>();

    /** For each part of the record: a field {@code offset} of the value is another column than the record's offset. */
    private final List<Map<String, Integer>> indexes = new ArrayList<>();

    private int namesLength;

    /** Returns the index of a column, and adds the column if it is new. */
    int indexOf(int part, String name) throws BadRowException {
        while (indexes.size() <= part) {
            indexes.add(new HashMap<>());
        }
        Integer index = indexes.get(part).get(name);
        if (index != null) {
            return index;
        }
        if (names.size() == COUNT_MAX) {
            throw new BadRowException("more than " + COUNT_MAX + " different fields; name those to write in fields");
        }
        if (name.length() > NAMES_LENGTH_MAX - namesLength) {
            throw new BadRowException("the names of the fields have more than " + NAMES_LENGTH_MAX
                    + " characters in all; name those to write in fields");
        }
        names.add(name);
        namesLength += name.length();
        indexes.get(part).put(name, names.size() - 1);
        return names.size() - 1;
    }

    /** Removes the columns that a refused record has added. */
    public void shrinkTo(int count) {
        if (names.size() > count) {
            indexes.forEach(ofPart -> ofPart.values().removeIf(index -> index >= count));
        }
        while (names.size() > count) {
            namesLength -= names.remove(names.size() - 1).length();
        }
    }

    public int count() {
        return names.size();
    }

    /** Estimates the memory of the columns. */
    public long bytes() {
        return (long) names.size() * COLUMN_BYTES + (long) namesLength * Character.BYTES;
    }

    public List<String> names() {
        return names;
    }
}
