package dev.millrace.connector.jdbc.sink.row;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.UnaryOperator;

/** The rows of some blocks with one action and target. Each call of {@link #get} creates a row. Immutable. */
public final class ColumnarRows extends AbstractList<SinkRow> implements RandomAccess {

    private final List<RowBlock> blocks;
    private final UnaryOperator<List<SinkRow>> reduction;

    /** The index of each block's first row, and then the size. */
    private final int[] starts;

    /** @param reduction is applied by {@link #toObjects}. It may drop a row if a later row has the same key and so replaces it */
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
