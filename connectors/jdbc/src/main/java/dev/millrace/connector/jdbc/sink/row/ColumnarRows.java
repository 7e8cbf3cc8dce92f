package dev.millrace.connector.jdbc.sink.row;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.UnaryOperator;

/**
 * Presents several {@link RowBlock}s as one list of rows. The blocks have the same action and target. {@link #get} creates a new row object on every call.
 * Immutable.
 */
public final class ColumnarRows extends AbstractList<SinkRow> implements RandomAccess {

    private final List<RowBlock> blocks;
    private final UnaryOperator<List<SinkRow>> reduction;

    /** The index of each block's first row. One extra element at the end holds the total number of rows. */
    private final int[] starts;

    /** @param reduction the function that {@link #toObjects} applies to its rows. The function may drop a row that a later row with the same key replaces */
    public ColumnarRows(List<RowBlock> blocks, UnaryOperator<List<SinkRow>> reduction) {
        this.blocks = blocks;
        this.reduction = reduction;
        this.starts = new int[blocks.size() + 1];
        for (int i = 0; i < blocks.size(); i++) {
            starts[i + 1] = starts[i] + blocks.get(i).size();
        }
    }

    public List<RowBlock> blocks() {
        return blocks;
    }

    /**
     * Creates the rows of a range once, and applies the {@code reduction} to them. Use this for statements that read their rows several times, since
     * {@link #get} would create each row again.
     */
    public List<SinkRow> toObjects(int from, int to) {
        return reduction.apply(new ArrayList<>(subList(from, to)));
    }

    @Override
    public SinkRow get(int index) {
        int found = Arrays.binarySearch(starts, index);
        int block = found >= 0 ? found : -found - 2;
        return blocks.get(block).row(index - starts[block]);
    }

    @Override
    public int size() {
        return starts[blocks.size()];
    }
}
