package dev.millrace.streams.operator.relation.store;

import dev.millrace.streams.operator.relation.store.TreePage.Item;
import dev.millrace.streams.record.stored.SortKeys;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Sorted rows in a B-tree whose branches count the rows below them. So a row is found by its position as fast as by its key. Each row has a
 * note and a mark for the tree's user. Pages are split when full and deleted when empty, but never merged. Valid until the store's next flush.
 */
public final class RowTree {

    /** An item, and the way to it. */
    private record Path(@Nullable Path parent, TreePage page, int at, long position) {
        Item item() {
            return page.items.get(at);
        }
    }

    private final RowStore store;
    private final byte[] key;
    private TreePage root;

    public RowTree(RowStore store, byte[] key) {
        this.store = store;
        this.key = key;
        this.root = store.entry(key, TreePage::new);
    }

    public TreePage root() {
        return root;
    }

    public TreePage below(Item branch) {
        if (branch.page == null) {
            branch.page = store.entry(Member.concat(key, SortKeys.of(branch.child)), TreePage::new);
        }
        return branch.page;
    }

    /** Frees memory during long work. The caller must hold no other entry of the store. */
    public void relieve() {
        if (store.relieve()) {
            root = store.entry(key, TreePage::new);
        }
    }

    public long size() {
        return root.sum(item -> item.rows);
    }

    public Item get(long position) {
        return find(position).item();
    }

    /** Returns the number of rows before a sort key. */
    public long countBefore(byte[] order) {
        return find(order).position;
    }

    /** Adds one copy of a row, with a mark and without a note. */
    public void add(byte[] order, @Nullable Object[] row) {
        var item = new Item(Member.of(order, row).id, order.length, 0);
        item.rows = 1;
        item.marked = 1;
        item.blank = 1;
        Path path = find(item.id);
        path.page.items.add(path.at, item);
        onChanged(path, 1, 1, 1);
    }

    /** Returns the position of a row's first copy. */
    public long positionOf(byte[] order, @Nullable Object[] row) {
        byte[] id = Member.of(order, row).id;
        long position = countBefore(id);
        if (position == size() || !Arrays.equals(get(position).id, id)) {
            throw new IllegalStateException("a row is removed that was never added; recompute the job");
        }
        return position;
    }

    public Item remove(long position) {
        Path path = find(position);
        Item item = path.page.items.remove(path.at);
        onChanged(path, -1, -item.marked, -item.blank);
        return item;
    }

    public void mark(long position) {
        annotate(position, get(position).data, true);
    }

    public void annotate(long position, byte[] note, boolean isMarked) {
        Path path = find(position);
        Item item = path.item();
        long marked = (isMarked ? 1 : 0) - item.marked;
        long blank = (note.length == 0 ? 1 : 0) - item.blank;
        if (marked != 0 || !Arrays.equals(note, item.data)) {
            item.data = note;
            item.marked += marked;
            item.blank += blank;
            onChanged(path, 0, marked, blank);
        }
    }

    /** Returns the first position from this one on whose row has a mark, or -1. */
    public long nextMarked(long from) {
        return next(root, 0, from, item -> item.marked);
    }

    /** Returns the first position whose row has no note, or -1. */
    public long firstBlank() {
        return next(root, 0, 0, item -> item.blank);
    }

    private long next(TreePage page, long start, long from, ToLongFunction<Item> count) {
        long position = start;
        for (Item item : page.items) {
            if (position + item.rows > from && count.applyAsLong(item) > 0) {
                long found = item.child == 0 ? position : next(below(item), position, from, count);
                if (found >= 0) {
                    return found;
                }
            }
            position += item.rows;
        }
        return -1;
    }

    private Path find(long position) {
        Path path = null;
        TreePage page = root;
        long left = position;
        while (!page.isLeaf()) {
            int at = 0;
            while (left >= page.items.get(at).rows) {
                left -= page.items.get(at++).rows;
            }
            path = new Path(path, page, at, position - left);
            page = below(path.item());
        }
        return new Path(path, page, (int) left, position);
    }

    /** Finds the place before the first row from an id on, which may be the end of a leaf. */
    private Path find(byte[] id) {
        Path path = null;
        long position = 0;
        for (TreePage page = root; ; page = below(path.item())) {
            int at = page.placeOf(id);
            for (int before = 0; before < at; before++) {
                position += page.items.get(before).rows;
            }
            path = new Path(path, page, at, position);
            if (page.isLeaf()) {
                return path;
            }
        }
    }

    /** Passes the change of a leaf's counts up to the root, and splits or drops pages on the way. */
    private void onChanged(Path leaf, long rows, long marked, long blank) {
        store.resize(leaf.page, leaf.page.bytes());
        boolean mayBeFull = true;
        for (Path path = leaf; path.parent != null; path = path.parent) {
            store.onChanged(path.page);
            Item branch = path.parent.item();
            branch.rows += rows;
            branch.marked += marked;
            branch.blank += blank;
            if (rows != 0) {
                branch.forgetSummaries();
            }
            mayBeFull = mayBeFull && path.page.isOverfull();
            if (mayBeFull) {
                path.parent.page.items.add(path.parent.at + 1, splitOff(path.page, path.page.items.size() / 2));
                branch.count(path.page);
            } else if (branch.rows == 0) {
                path.parent.page.items.remove(path.parent.at);
            }
        }
        store.onChanged(root);
        if (mayBeFull && root.isOverfull()) {
            Item second = splitOff(root, root.items.size() / 2);
            Item first = splitOff(root, 0);
            root.items.addAll(List.of(first, second));
        }
    }

    /** Moves the last items of a page to a new one, and returns the branch to that. */
    private Item splitOff(TreePage page, int from) {
        var branch = new Item(from == 0 ? Bytes.EMPTY : page.separator(from), 0, ++root.lastNumber);
        TreePage added = below(branch);
        List<Item> moved = page.items.subList(from, page.items.size());
        added.items.addAll(moved);
        moved.clear();
        branch.count(added);
        store.onChanged(added);
        store.resize(added, added.bytes());
        return branch;
    }
}
