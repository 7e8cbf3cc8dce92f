package dev.millrace.rows.contract.batch;

import java.util.Arrays;
import java.util.Objects;
import java.util.stream.IntStream;

/** Rows as columns of primitives. To add a row, set each column at {@link #nextRow}, and call {@link #keepRow}. One thread at a time. */
public final class RowBatch {
    /** Fewer rows don't pay for a batch or a block. */
    public static final int ROWS_MIN = 16;

    private final ColumnVector[] columns;
    private int capacity;
    private int size;

    /** @param capacity the number of rows that the columns have room for */
    public RowBatch(ColumnVector[] columns, int capacity) {
        this.columns = columns;
        this.capacity = capacity;
    }

    public int size() {
        return size;
    }

    public int width() {
        return columns.length;
    }

    public ColumnVector column(int index) {
        return columns[index];
    }

    /** Makes room for a row, and returns its index. */
    public int nextRow() {
        if (size == capacity) {
            capacity = 2 * capacity + 1;
            for (ColumnVector column : columns) {
                column.resize(capacity);
            }
        }
        return size;
    }

    public void keepRow() {
        size++;
    }

    public void removeLastRow() {
        size--;
    }

    /** Returns a view of some columns of the present rows, for reading. */
    public RowBatch select(IntStream indexes) {
        return with(indexes.mapToObj(this::column).toArray(ColumnVector[]::new));
    }

    /** Returns a read-only batch of the same size with other columns. */
    public RowBatch with(ColumnVector[] others) {
        var view = new RowBatch(others, size);
        view.size = size;
        return view;
    }

    /** Returns some rows for reading. */
    public RowBatch slice(int from, int to) {
        Objects.checkFromToIndex(from, to, size);
        return to - from == size ? this : pick(IntStream.range(from, to).toArray());
    }

    RowBatch pick(int[] rows) {
        var part = new RowBatch(new ColumnVector[columns.length], rows.length);
        Arrays.setAll(part.columns, index -> columns[index].pick(rows));
        part.size = rows.length;
        return part;
    }

    /** Returns the size of the values. */
    public long bytes() {
        long bytes = (long) size * columns.length * Long.BYTES;
        for (ColumnVector column : columns) {
            bytes += column.usedBytes();
        }
        return bytes;
    }
}
