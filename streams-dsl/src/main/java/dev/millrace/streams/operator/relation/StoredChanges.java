package dev.millrace.streams.operator.relation;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.operator.OperatorContext;
import dev.millrace.streams.operator.Stepping;
import dev.millrace.streams.operator.relation.store.Member;
import dev.millrace.streams.operator.relation.store.RowStore;
import dev.millrace.streams.operator.relation.store.StoreEntry;
import dev.millrace.streams.record.stored.StoredRows;
import dev.millrace.streams.state.table.ByteKey;
import dev.millrace.streams.state.table.ByteRow;
import dev.millrace.streams.state.table.Cursor;
import dev.millrace.streams.state.table.KeyRange;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the changes of a result across the commits within a step, and combines them by an external merge sort. Each sorted run is cut into
 * blocks, which are stored under their first keys, so a scan finds them in the order in which the merge needs them.
 *
 * <p>The blocks are in the store of an operator upstream, under a deadline that never comes, so a job needs no further topic for them. The bare
 * prefix is a key too: it has the counts.
 */
final class StoredChanges {
    private static final int BLOCK_BYTES_MAX = 16 << 10;

    /** The merge holds a block of each run. So the blocks of the n-th run take at most the n-th part of this. */
    private static final int MERGE_BYTES = 2 << 20;

    /** One flush merges this much, which keeps its transaction short. */
    private static final int FLUSH_BYTES = 2 << 20;

    private record Entry(byte[] key, byte[] change) {}

    /** Has each key at most once. Of two changes of a key, the later one is in the block with the greater number. */
    private record Block(long number, Queue<Entry> entries) implements Comparable<Block> {
        byte[] firstKey() {
            return entries.element().key();
        }

        @Override
        public int compareTo(Block other) {
            int order = Arrays.compareUnsigned(firstKey(), other.firstKey());
            return order != 0 ? order : Long.compare(number, other.number);
        }
    }

    private final RowStore store;
    private final OperatorContext context;
    private final byte[] prefix;
    private final Queue<Entry> unwritten = new ArrayDeque<>();
    private int unwrittenBytes;
    private long runs;
    private long blocks;
    private long size;
    private boolean mayHaveRemovals;

    /** The removals of lower keys are sent. */
    private byte[] nextRemoval = {0};

    StoredChanges(RowStore store, String result, OperatorContext context) {
        this.store = store;
        this.context = context;
        this.prefix = store.guestKey(RowStore.Guest.RESULT_CHANGES, result);
    }

    void start() {
        var counts = new StoreEntry.Plain(store.get(prefix));
        blocks = counts.number(0);
        size = counts.number(1);
        mayHaveRemovals = size > 0;
    }

    /** Returns the number of stored changes. A key may have several. */
    long size() {
        return size;
    }

    /** Stores a run of changes, by the stored forms of their keys. */
    void add(Map<ByteKey, ResultChange> changes) {
        runs = size == 0 ? 0 : runs + 1;
        changes.entrySet().stream().sorted(Map.Entry.comparingByKey()).forEach(each -> {
            append(each.getKey().bytes(), each.getValue());
            mayHaveRemovals |= each.getValue().isRemoval();
        });
        nextRemoval = new byte[] {0};
        endRun();
    }

    /**
     * Sends and forgets some net changes. A first pass sends the removals, and stores the other changes again. A task that has lost its positions
     * skips that pass, which each new run would restart.
     */
    void sendSome(Consumer<ResultChange> receiver) {
        mayHaveRemovals &= context.stepping() != Stepping.NONE;
        byte[] from = Member.concat(prefix, mayHaveRemovals ? nextRemoval : new byte[] {0});
        var open = new PriorityQueue<Block>();
        try (Cursor rows =
                store.scan(new KeyRange(from, KeyRange.withPrefix(prefix).to()), true)) {
            long newest = take(rows.next(), open);
            for (long bytes = 0; bytes < FLUSH_BYTES && !open.isEmpty(); ) {
                byte[] key = open.element().firstKey();
                ResultChange net = null;
                do {
                    Block block = open.remove();
                    newest = block.number() == newest ? take(rows.next(), open) : newest;
                    byte[] change = block.entries().remove().change();
                    bytes += change.length;
                    net = net == null ? ResultChange.read(key, change) : net.followedBy(ResultChange.read(key, change));
                    if (!block.entries().isEmpty()) {
                        open.add(block);
                    }
                } while (!open.isEmpty() && Arrays.equals(open.element().firstKey(), key));
                if (mayHaveRemovals && !net.isRemoval()) {
                    append(key, net);
                } else if (!net.isEmpty()) {
                    receiver.accept(net);
                }
            }
        }
        mayHaveRemovals &= !open.isEmpty();
        nextRemoval = mayHaveRemovals ? open.element().firstKey() : nextRemoval;
        open.forEach(this::write);
        endRun();
    }

    private void append(byte[] key, ResultChange change) {
        if (change.isEmpty()) {
            return;
        }
        var entry = new Entry(key, change.toBytes());
        if (entry.change().length > BLOCK_BYTES_MAX && change.before() != null && change.after() != null) {
            // Two large rows may not fit into one record of the changelog.
            append(key, new ResultChange(change.key(), change.before(), null, change.timestampMs()));
            endBlock();
            entry = new Entry(
                    key, new ResultChange(change.key(), null, change.after(), change.timestampMs()).toBytes());
        }
        unwritten.add(entry);
        unwrittenBytes += key.length + entry.change().length;
        if (unwrittenBytes >= Math.min(BLOCK_BYTES_MAX, MERGE_BYTES / (runs + 1))) {
            endBlock();
        }
    }

    private void endBlock() {
        if (!unwritten.isEmpty()) {
            write(new Block(blocks++, unwritten));
            unwrittenBytes = 0;
        }
    }

    private void endRun() {
        endBlock();
        store.put(prefix, size == 0 ? null : StoredRows.toBytes(new Object[] {blocks, size}), context.wallClockMs());
    }

    /** Moves a block's entries into the store. */
    private void write(Block block) {
        byte[] key = Member.concat(block.firstKey(), StoredRows.toBytes(new Object[] {block.number()}));
        size += block.entries().size();
        var parts = new Object[1 + 2 * block.entries().size()];
        parts[0] = block.number();
        for (int at = 1; at < parts.length; at += 2) {
            parts[at] = block.firstKey();
            parts[at + 1] = block.entries().remove().change();
        }
        store.put(Member.concat(prefix, key), StoredRows.toBytes(parts), context.wallClockMs());
    }

    /** Moves a block from the store into the merge, and returns its number; -1 after the last one. */
    private long take(@Nullable ByteRow row, Queue<Block> open) {
        if (row == null) {
            return -1;
        }
        @Nullable Object[] parts = StoredRows.read(requireNonNull(row.value()), 0);
        var block = new Block((Long) requireNonNull(parts[0]), new ArrayDeque<>());
        for (int at = 1; at < parts.length; at += 2) {
            block.entries().add(new Entry((byte[]) requireNonNull(parts[at]), (byte[]) requireNonNull(parts[at + 1])));
        }
        size -= block.entries().size();
        store.put(row.key(), null, context.wallClockMs());
        open.add(block);
        return block.number();
    }
}
