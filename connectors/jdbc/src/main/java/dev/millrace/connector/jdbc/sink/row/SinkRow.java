package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableColumn;
import java.math.BigDecimal;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The insert, upsert, update or delete that one record makes in a table.
 *
 * @param values the values to pass to the driver, one for each column of the target
 * @param unavailable the name of a column whose value the source did not send, if this turned an upsert into an update; otherwise null. If a column is named,
 *     the row must already exist in the table, since the row can't be inserted without that value
 * @param equalRows for a delete from a table without a key: how many rows with the same values must remain in the table
 */
public record SinkRow(
        Action action,
        Target target,
        @Nullable Object[] values,
        @Nullable String unavailable,
        long equalRows) {

    public SinkRow(Action action, Target target, @Nullable Object[] values, @Nullable String unavailable) {
        this(action, target, values, unavailable, 0);
    }

    /** Returns whether this is a delete that finds its row by all its values, and not by the key alone. */
    public boolean deletesByValues() {
        return action == Action.DELETE && target.keys() < values.length;
    }

    /** Returns whether the sink must search the table for this row before writing it: the key has a null, or {@link Target#isSearched}. False for an insert. */
    public boolean isSearched() {
        boolean isSearched = target.isSearched();
        for (int i = 0; i < target.keys(); i++) {
            isSearched |= values[i] == null;
        }
        return isSearched && action != Action.INSERT;
    }

    public enum Action {
        INSERT,
        UPSERT,
        UPDATE,
        DELETE,
        /** Deletes a row only if its key is stored with exactly this spelling. So 'a' does not delete 'A', even if the collation treats them as equal. */
        DELETE_AS_SPELLED,
        /** Gives a stored key this row's spelling. For example, it changes 'a' to 'A' if the collation treats them as equal. */
        RESPELL
    }

    public static final int RECORD_BYTES = 1024;
    private static final int FIELD_BYTES = 128;
    private static final int CHARACTER_BYTES = 4;

    /** Estimates the memory that this row and its record need together. The record counts twice: as consumed from Kafka, and as converted to objects. */
    public long heapBytes() {
        long bytes = RECORD_BYTES;
        for (Object value : values) {
            bytes += FIELD_BYTES + CHARACTER_BYTES * length(value);
        }
        return bytes;
    }

    private static long length(@Nullable Object value) {
        if (value instanceof String text) {
            return text.length();
        }
        if (value instanceof byte[] bytes) {
            return bytes.length;
        }
        return value instanceof Object[] array ? (long) array.length * FIELD_BYTES : 0;
    }

    /** Returns this row's values for the given columns. Returns null if the list is empty, or if the row lacks one of the columns or has null in it. */
    public @Nullable Key valuesOf(List<String> columns) {
        List<Object> found = new ArrayList<>(columns.size());
        for (String column : columns) {
            int index = target.indexOf(column);
            Object value = index < 0 ? null : values[index];
            if (value == null) {
                return null;
            }
            found.add(value);
        }
        return found.isEmpty() ? null : new Key(found);
    }

    /** Returns the values that identify the row; null when there are none. */
    public @Nullable Key key() {
        return target.keys() == 0 ? valuesOf(target.identity()) : Key.of(values, target.keys());
    }

    /** Returns only the last row of each key. The result is ordered by the first occurrence of each key. All rows must have the same key columns. */
    public static List<SinkRow> lastOfEachKey(List<SinkRow> rows) {

        int keys = rows.get(0).target().keys();
        Map<@Nullable Object, SinkRow> last = new LinkedHashMap<>(2 * rows.size());
        for (SinkRow row : rows) {
            last.put(keys == 1 ? row.values()[0] : Arrays.asList(row.values()).subList(0, keys), row);
        }
        return last.size() == rows.size() ? rows : List.copyOf(last.values());
    }

    /** Returns whether the row has a key that consists only of numbers, texts, UUIDs, times and nulls, which {@code equals} compares by their contents. */
    public boolean hasPlainKey() {
        for (int i = 0; i < target.keys(); i++) {
            Object value = values[i];
            if (!(value == null
                    || value instanceof Number
                    || value instanceof String
                    || value instanceof UUID
                    || value instanceof Temporal)) {
                return false;
            }
        }
        return target.keys() > 0;
    }

    /**
     * Returns the positions of the key values that the database may treat as equal to another spelling: 'a' may equal 'A', and 1.0 equals 1.00. These are the
     * decimals and texts, except in UUID columns.
     */
    public int[] spelledKeys() {
        return IntStream.range(0, target.keys())
                .filter(i -> values[i] instanceof String || values[i] instanceof BigDecimal)
                .filter(i -> target.columns().get(i).type().kind() != ColumnType.Kind.UUID)
                .toArray();
    }

    public SinkRow as(Action other) {
        return new SinkRow(other, target, values, null);
    }

    public SinkRow withNulls(Collection<String> columns) {
        @Nullable Object[] changed = values.clone();
        columns.forEach(column -> changed[target.indexOf(column)] = null);
        return new SinkRow(action, target, changed, unavailable);
    }

    /** Returns an update that sets the columns {@code others} to null. It keeps this row's key values, or all of this row's values if the target has no key. */
    public SinkRow clearing(List<TableColumn> others) {
        int kept = target.keys() == 0 ? values.length : target.keys();
        List<TableColumn> columns = new ArrayList<>(target.columns().subList(0, kept));
        columns.addAll(others);
        @Nullable Object[] cleared = new Object[columns.size()];
        System.arraycopy(values, 0, cleared, 0, kept);
        return new SinkRow(Action.UPDATE, target.with(columns), cleared, null);
    }
}
