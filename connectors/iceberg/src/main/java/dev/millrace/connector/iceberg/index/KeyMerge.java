package dev.millrace.connector.iceberg.index;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import org.apache.kafka.common.utils.Utils;
import org.roaringbitmap.RoaringBitmap;

/** Finds the rows that changes delete, in one pass over the changed keys in the order of their hashes. It holds a block of each run, and the rows of one key. */
public final class KeyMerge implements AutoCloseable {

    private record Row(RoaringBitmap deleted, int position) {
        void delete() {
            deleted.add(position);
        }
    }

    private final List<FileChannel> channels = new ArrayList<>();
    private final PriorityQueue<RunCursor> earlier = new PriorityQueue<>();
    private final PriorityQueue<RunCursor> changes = new PriorityQueue<>();

    /** Adds a data file whose rows precede all changes. The merge adds to its deleted positions. */
    public void addEarlier(KeyFile file, RoaringBitmap deleted) throws IOException {
        open(file, deleted, earlier);
    }

    /** Adds the changes of a new data file, or deletes, which have none. */
    public void addChanges(KeyFile file, RoaringBitmap deleted) throws IOException {
        open(file, deleted, changes);
    }

    private void open(KeyFile file, RoaringBitmap deleted, PriorityQueue<RunCursor> queue) throws IOException {
        if (!file.isWhole()) {
            throw file.lose();
        }
        FileChannel channel = FileChannel.open(file.path());
        channels.add(channel);
        for (long start = 0; start < file.entries(); start += KeyFile.RUN_ENTRIES) {
            queue.add(new RunCursor(file, channel, start, deleted));
        }
    }

    public void run() throws IOException {
        // The live rows with one prefix, by the rest of their hash. Nearly always there is one key.
        Map<Long, Queue<Row>> live = new HashMap<>(2);
        while (!changes.isEmpty()) {
            long prefix = changes.element().prefix;
            live.clear();
            findEarlier(prefix, live);
            while (!changes.isEmpty() && changes.element().prefix == prefix) {
                RunCursor change = changes.remove();
                apply(change, rowsOf(change, live));
                if (change.next()) {
                    changes.add(change);
                }
            }
        }
    }

    private void findEarlier(long prefix, Map<Long, Queue<Row>> live) throws IOException {
        while (!earlier.isEmpty() && earlier.element().prefix <= prefix) {
            RunCursor row = earlier.remove();
            if (row.prefix == prefix && !row.deleted.contains(row.position)) {
                rowsOf(row, live).add(new Row(row.deleted, row.position));
            }
            if (row.prefix == prefix ? row.next() : row.seek(prefix)) {
                earlier.add(row);
            }
        }
    }

    private static Queue<Row> rowsOf(RunCursor entry, Map<Long, Queue<Row>> live) {
        return live.computeIfAbsent(entry.low, first -> new ArrayDeque<>(1));
    }

    private static void apply(RunCursor change, Queue<Row> rows) {
        Effect effect = KeyEntry.effect(change.change);
        if (effect == Effect.REPLACE || effect == Effect.DELETE) {
            rows.forEach(Row::delete);
            rows.clear();
        } else if (effect == Effect.DELETE_ONE && rows.size() > KeyEntry.staying(change.change)) {
            rows.remove().delete();
        }
        if (effect.hasRow()) {
            rows.add(new Row(change.deleted, change.position));
        }
    }

    @Override
    public void close() throws IOException {
        Utils.closeAll(channels.toArray(FileChannel[]::new));
    }
}
