package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.rows.connect.RowHashes;
import dev.millrace.rows.connect.verify.TargetRow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The set of rows that a repair must delete from one table. It keeps only their hashes. Add all rows before the first call of {@link #takeEqual} or
 * {@link #takeKey}.
 */
public final class Removals {

    private final List<String> key;
    private final RowHashes rows = RowHashes.ofRows();
    private final RowHashes keys = RowHashes.ofKeys();

    /** @param key the columns that identify a row; may be empty */
    public Removals(List<String> key) {
        this.key = key;
    }

    public void add(TargetRow row) {
        rows.add(row);
        keys.add(keyOf(row));
    }

    public boolean isEmpty() {
        return keys.isEmpty();
    }

    public boolean hasKey(TargetRow row) {
        return !key.isEmpty() && keys.contains(keyOf(row));
    }

    /** Removes a row with the same values from this set, and returns whether there was one. */
    public boolean takeEqual(TargetRow row) {
        return rows.take(row) && keys.take(keyOf(row));
    }

    /** Removes a row with the same key from this set, and returns whether there was one. */
    public boolean takeKey(TargetRow row) {
        return !key.isEmpty() && keys.take(keyOf(row));
    }

    /** Returns a row with only its key's columns. */
    public TargetRow keyOf(TargetRow row) {
        return project(row, key);
    }

    public static TargetRow project(TargetRow row, List<String> key) {
        @Nullable String[] values = new String[key.size()];
        for (int i = 0; i < values.length; i++) {
            int index = row.layout().columns().indexOf(key.get(i));
            values[i] = index < 0 ? null : row.values()[index];
        }
        return new TargetRow(new TargetRow.Layout("", key, key.size()), values, row.effect());
    }
}
