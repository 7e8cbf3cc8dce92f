package dev.millrace.streams.operator.relation.store;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.rows.binary.BinaryOutput;
import dev.millrace.streams.record.stored.StoredRows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** A page of a {@link RowTree}. The items of a leaf are rows, and those of a branch stand for the pages below it. */
public final class TreePage extends StoreEntry {

    private static final int ITEMS_MAX = 32;
    private static final int BYTES_MAX = 8 << 10;

    public static final class Item {
        /** A row's sort key and stored form. In a branch, no earlier row is above this, and no row of the child is below it. */
        final byte[] id;

        final int orderBytes;

        /** The number of the page below; 0 in a leaf. */
        public final long child;

        public long rows;
        public long marked;

        /** The rows that have no note. */
        long blank;

        /** A row's note, or the stored summaries of a child. Empty if unknown. */
        public byte[] data = Bytes.EMPTY;

        // These save look-ups. A store evicts all its entries at once, so a child stays as long as its parent.
        @Nullable
        TreePage page;

        public @Nullable Object @Nullable [] summaries;

        Item(byte[] id, int orderBytes, long child) {
            this.id = id;
            this.orderBytes = orderBytes;
            this.child = child;
        }

        public byte[] order() {
            return Arrays.copyOf(id, orderBytes);
        }

        public @Nullable Object[] row() {
            return StoredRows.read(id, orderBytes);
        }

        void forgetSummaries() {
            data = Bytes.EMPTY;
            summaries = null;
        }

        void count(TreePage below) {
            rows = below.sum(item -> item.rows);
            marked = below.sum(item -> item.marked);
            blank = below.sum(item -> item.blank);
            forgetSummaries();
        }
    }

    public final List<Item> items = new ArrayList<>();

    /** In the root: the highest number that a page has had. */
    long lastNumber;

    TreePage(byte @Nullable [] stored) {
        if (stored == null) {
            return;
        }
        try {
            var in = new BinaryInput(stored, 0);
            lastNumber = in.readLong();
            for (int left = in.readLength(); left > 0; left--) {
                var item = new Item(in.readBytes(), in.readInt(), in.readLong());
                item.rows = in.readLong();
                item.marked = in.readLong();
                item.blank = in.readLong();
                item.data = in.readBytes();
                items.add(item);
            }
        } catch (ValueException e) {
            throw StoredRows.damaged(e);
        }
    }

    public boolean isLeaf() {
        return items.isEmpty() || items.get(0).child == 0;
    }

    long sum(ToLongFunction<Item> figure) {
        long sum = 0;
        for (Item item : items) {
            sum += figure.applyAsLong(item);
        }
        return sum;
    }

    /** Returns the index of the first row from an id on, or in a branch that of the last child which may have earlier rows. */
    int placeOf(byte[] id) {
        int ignored = isLeaf() ? 0 : 1; // The first child takes all rows before the second.
        int low = ignored;
        int high = items.size();
        while (low < high) {
            int middle = (low + high) / 2;
            if (Arrays.compareUnsigned(items.get(middle).id, id) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - ignored;
    }

    int bytes() {
        return (int) sum(item -> item.id.length + item.data.length);
    }

    /** Each half of a branch must keep two children, or the tree would only grow deeper. */
    boolean isOverfull() {
        return items.size() > ITEMS_MAX || (items.size() >= (isLeaf() ? 2 : 4) && bytes() > BYTES_MAX);
    }

    /** Returns the shortest id that parts an item from those before it. */
    byte[] separator(int at) {
        byte[] id = items.get(at).id;
        int common = isLeaf() ? Arrays.mismatch(items.get(at - 1).id, id) : -1;
        return common < 0 ? id : Arrays.copyOf(id, common + 1);
    }

    @Override
    public boolean recurs() {
        return true;
    }

    @Override
    public byte @Nullable [] toBytes() {
        if (items.isEmpty()) {
            return null;
        }
        var out = new BinaryOutput();
        out.writeLong(lastNumber);
        out.writeLong(items.size());
        for (Item item : items) {
            out.writeBytes(item.id);
            out.writeLong(item.orderBytes);
            out.writeLong(item.child);
            out.writeLong(item.rows);
            out.writeLong(item.marked);
            out.writeLong(item.blank);
            out.writeBytes(item.data);
        }
        return out.toBytes();
    }
}
