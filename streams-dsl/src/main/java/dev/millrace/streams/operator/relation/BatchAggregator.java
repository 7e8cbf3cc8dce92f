package dev.millrace.streams.operator.relation;

import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.contract.batch.VectorType;
import dev.millrace.streams.operator.MemoryAccount;
import dev.millrace.streams.plan.relation.AggregateCall;
import dev.millrace.streams.plan.relation.AggregateCall.Kind;
import dev.millrace.streams.record.BatchColumn;
import dev.millrace.streams.record.RelationBatch;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates batches in a {@link LongRowTable}, until its operator merges the results into its groups. A key's value that is no number stands
 * there as its index in a dictionary.
 *
 * <p>A row of the table has a bit for each null in the key, the key's values, the number of rows, the last row's time, and a count and a value
 * for each call.
 */
final class BatchAggregator {

    /** Bounds the groups that one merge brings into memory. */
    private static final long HELD_BYTES_MAX = 32 << 20;

    // Estimates of the heap that a merged group and an entry of the dictionary take.
    private static final int GROUP_BYTES = 120;
    private static final int ENTRY_BYTES = 96;

    /** No sum overflows while the absolute values of all its numbers add up to less. */
    private static final double MAGNITUDE_MAX = 0x1p62;

    /** The meaning of a column's longs: indexes in the dictionary, decimals of one scale, or whole numbers. */
    private record Form(boolean isBoxed, @Nullable Integer scale) {

        static Form of(BatchColumn column) {
            ColumnVector vector = column instanceof BatchColumn.Numbers numbers ? numbers.vector() : null;
            return new Form(
                    vector == null, vector != null && vector.type() == VectorType.DECIMAL ? vector.scale() : null);
        }
    }

    private final int[] keys;
    private final AggregateCall[] calls;

    private final int rowsCell;
    private final int rowLongs;

    private LongRowTable table;
    private Map<Object, Integer> dictionary = new LinkedHashMap<>();
    private long dictionaryBytes;
    private double magnitude;

    /** The rows of the table that an unfinished {@link #drain} has passed on. */
    private int drained;

    /** The form of each column. All batches in the table have the same forms. */
    private List<Form> forms = List.of();

    BatchAggregator(int[] keys, AggregateCall[] calls) {
        this.keys = keys;
        this.calls = calls;

        this.rowsCell = 1 + keys.length;
        this.rowLongs = countCell(calls.length);
        this.table = new LongRowTable(rowsCell, rowLongs);
    }

    private int countCell(int call) {
        return rowsCell + 2 + 2 * call;
    }

    long heldBytes() {
        return dictionaryBytes + (long) table.size() * (GROUP_BYTES + 2L * Long.BYTES * rowLongs);
    }

    boolean isFull() {
        return heldBytes() > HELD_BYTES_MAX;
    }

    /** Does the same as {@link #add(RelationBatch)}, and tells the account how much the table has grown. */
    boolean add(RelationBatch batch, MemoryAccount memory) {
        long bytesBefore = heldBytes();
        boolean isAdded = add(batch);
        memory.onGrowth(heldBytes() - bytesBefore);
        return isAdded;
    }

    /** Returns false, and counts no row, if the table can't hold the batch. */
    boolean add(RelationBatch batch) {
        if (batch.size() == 0) {
            return true;
        }
        List<Form> given = batch.columns().stream().map(Form::of).toList();
        forms = table.size() == 0 ? given : forms;
        int[] starts = drained == 0 && keys.length <= Long.SIZE && !isFull() && given.equals(forms) && fitsLongs(batch)
                ? findGroups(batch)
                : null;
        if (starts == null) {
            return false;
        }
        long[] cells = table.cells();
        for (int row = 0; row < starts.length; row++) {
            cells[starts[row] + rowsCell]++;
            cells[starts[row] + rowsCell + 1] = batch.timestampsMs()[row];
        }
        for (int call = 0; call < calls.length; call++) {
            aggregate(calls[call], countCell(call), batch, starts);
        }
        return true;
    }

    private boolean fitsLongs(RelationBatch batch) {
        double total = magnitude;
        for (AggregateCall call : calls) {
            if (call.kind() == Kind.COUNT) {
                continue;
            }
            if (!(column(batch, call.argument()) instanceof BatchColumn.Numbers numbers)) {
                return false;
            }
            for (int row = 0; row < batch.size() && !call.isExtreme(); row++) {
                total += Math.abs((double) numbers.vector().getLong(row));
            }
        }
        magnitude = total < MAGNITUDE_MAX ? total : magnitude;
        return total < MAGNITUDE_MAX;
    }

    private static @Nullable BatchColumn column(RelationBatch batch, @Nullable Integer index) {
        return index == null ? null : batch.columns().get(index);
    }

    /** Returns the start of each row's group in the table; null if one has no place there. */
    private int @Nullable [] findGroups(RelationBatch batch) {
        int[] starts = new int[batch.size()];
        long[] encoded = new long[starts.length * rowsCell];
        for (int key = 0; key < keys.length; key++) {
            BatchColumn column = batch.columns().get(keys[key]);
            for (int row = 0; row < starts.length; row++) {
                if (column.isNull(row)) {
                    encoded[row * rowsCell] |= 1L << key;
                } else if (column instanceof BatchColumn.Numbers numbers) {
                    encoded[row * rowsCell + 1 + key] = numbers.vector().getLong(row);
                } else if (column.get(row) instanceof Comparable<?> scalar) {
                    encoded[row * rowsCell + 1 + key] = indexOf(scalar);
                } else {
                    return null;
                }
            }
        }
        for (int row = 0; row < starts.length; row++) {
            starts[row] = table.findOrAdd(encoded, row * rowsCell);
            if (starts[row] == LongRowTable.CROWDED) {
                return null;
            }
        }
        return starts;
    }

    private int indexOf(Object value) {
        Integer index = dictionary.get(value);
        if (index == null) {
            index = dictionary.size();
            dictionary.put(value, index);
            dictionaryBytes += ENTRY_BYTES + (value instanceof String text ? 4L * text.length() : 0);
        }
        return index;
    }

    private void aggregate(AggregateCall call, int countCell, RelationBatch batch, int[] starts) {
        long[] cells = table.cells();
        BatchColumn filter = column(batch, call.filter());
        BatchColumn argument = column(batch, call.argument());
        ColumnVector numbers =
                call.kind() != Kind.COUNT && argument instanceof BatchColumn.Numbers given ? given.vector() : null;
        for (int row = 0; row < starts.length; row++) {
            if ((argument != null && argument.isNull(row))
                    || (filter != null && !Objects.equals(filter.get(row), true))) {
                continue;
            }
            int at = starts[row] + countCell;
            if (numbers != null) {
                cells[at + 1] = cells[at] == 0
                        ? numbers.getLong(row)
                        : combine(call.kind(), cells[at + 1], numbers.getLong(row));
            }
            cells[at]++;
        }
    }

    private static long combine(Kind kind, long one, long other) {
        return kind == Kind.SUM ? one + other : kind == Kind.MAX ? Math.max(one, other) : Math.min(one, other);
    }

    /** Passes each group's part on, and empties the table. Returns false if the time was up before; the next call goes on. */
    boolean drain(Consumer<Group> parts, BooleanSupplier timeIsUp) {
        if (heldBytes() == 0) {
            return true;
        }
        Object[] entries = dictionary.keySet().toArray();
        while (drained < table.size()) {
            int start = drained++ * rowLongs;
            if (table.cells()[start + rowsCell] > 0) { // A refused batch may have left keys without rows.
                parts.accept(part(start, entries));
            }
            if (timeIsUp.getAsBoolean()) {
                return false;
            }
        }
        drained = 0;
        table = new LongRowTable(rowsCell, rowLongs);
        dictionary = new LinkedHashMap<>();
        dictionaryBytes = 0;
        magnitude = 0;
        return true;
    }

    private Group part(int start, Object[] entries) {
        long[] cells = table.cells();
        var part = new Group(calls.length);
        @Nullable Object[] columns = new Object[keys.length];
        for (int key = 0; key < keys.length; key++) {
            columns[key] = (cells[start] & (1L << key)) != 0 ? null : value(keys[key], cells[start + 1 + key], entries);
        }
        part.columns = columns;
        part.rows = cells[start + rowsCell];
        part.timestampMs = cells[start + rowsCell + 1];
        for (int call = 0; call < calls.length; call++) {
            int at = start + countCell(call);
            part.counts[call] = cells[at];
            if (cells[at] > 0 && calls[call].kind() != Kind.COUNT) {
                Object value = value(Objects.requireNonNull(calls[call].argument()), cells[at + 1], entries);
                part.values[call] = calls[call].isExtreme() ? value : Sums.add(null, value, 1);
            }
        }
        return part;
    }

    private Object value(int column, long cell, Object[] entries) {
        Form form = forms.get(column);
        if (form.isBoxed) {
            return entries[(int) cell];
        }
        return form.scale == null ? (Object) cell : BigDecimal.valueOf(cell, form.scale);
    }
}
