package dev.millrace.connector.iceberg.index;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.utils.Utils;
import org.roaringbitmap.RoaringBitmap;

/** Brings the rows and the changes of each changed key together, in one pass in the order of their hashes. It holds a block of each run. */
public final class KeyMerge implements AutoCloseable {
    /** Takes the entries of one key. A file is known by its deleted positions, to which an implementation adds. */
    public interface Rows {
        void onEarlier(RoaringBitmap deleted, int position) throws IOException;

        /** Follows all earlier rows, in the order of the changes. See {@link KeyEntry#change}. */
        void onChange(RoaringBitmap deleted, int position, long change) throws IOException;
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

    public void run(Supplier<Rows> ofNewKey) throws IOException {
        // The keys with one prefix, by the rest of their hash. Nearly always there is one.
        Map<Long, Rows> keys = new HashMap<>(2);
        Function<RunCursor, Rows> rowsOf = entry -> keys.computeIfAbsent(entry.low, first -> ofNewKey.get());
        while (!changes.isEmpty()) {
            long prefix = changes.element().prefix;
            keys.clear();
            findEarlier(prefix, rowsOf);
            while (!changes.isEmpty() && changes.element().prefix == prefix) {
                RunCursor change = changes.remove();
                rowsOf.apply(change).onChange(change.deleted, change.position, change.change);
                if (change.next()) {
                    changes.add(change);
                }
            }
        }
    }

    private void findEarlier(long prefix, Function<RunCursor, Rows> rowsOf) throws IOException {
        while (!earlier.isEmpty() && earlier.element().prefix <= prefix) {
            RunCursor row = earlier.remove();
            if (row.prefix == prefix && !row.deleted.contains(row.position)) {
                rowsOf.apply(row).onEarlier(row.deleted, row.position);
            }
            if (row.prefix == prefix ? row.next() : row.seek(prefix)) {
                earlier.add(row);
            }
        }
    }

    @Override
    public void close() throws IOException {
        Utils.closeAll(channels.toArray(FileChannel[]::new));
    }
}
