package dev.millrace.connector.storage.sink;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the last row of each key, in the order of the keys. Rows move from the memory to sorted runs on the disk, so they may
 * exceed the memory. A call that fails changes nothing.
 */
public final class LastRows implements Closeable {

    /** More runs are merged into one, which also drops their replaced rows. */
    private static final int RUNS_MAX = 16;

    /** The memory of a row without the bytes of its key and text. */
    private static final int ROW_BYTES = 96;

    /** In a run, a row begins with the lengths of its key and text, and the number of its cells. */
    private static final int HEAD_BYTES = 3 * Integer.BYTES;

    private static final int BUFFER_BYTES = 64 << 10;

    private static final Comparator<Entry> BY_KEY = (one, other) -> one.keyStart != other.keyStart
            ? Long.compareUnsigned(one.keyStart, other.keyStart)
            : Arrays.compareUnsigned(one.key, other.key);

    /** A printed row and the number of its cells. Without cells, it deletes the key's row. */
    public static final class Entry {
        public final byte[] key;
        public final byte[] text;
        public final int cells;

        /** The first bytes of the key, which decide most comparisons. */
        private final long keyStart;

        public Entry(byte[] key, byte[] text, int cells) {
            this.key = key;
            this.text = text;
            this.cells = cells;
            this.keyStart = ByteBuffer.wrap(Arrays.copyOf(key, Long.BYTES)).getLong();
        }
    }

    public interface Visitor {
        void visit(Entry row) throws IOException;
    }

    private interface Cursor {
        @Nullable
        Entry next() throws IOException;
    }

    /** @param age 0 for the newest rows */
    private record Head(Entry row, int age, Cursor rest) {}

    private record Run(FileChannel file, long rows) {}

    private final Path folder;

    /** The rows of the last {@link #sort}, and then the later ones in their order of arrival. */
    private final ArrayList<Entry> recent = new ArrayList<>();

    private long sortedBytes;
    /** The newest is first. */
    private final List<Run> runs = new ArrayList<>();

    private long heldBytes;

    /** @param folder takes the runs, which the system deletes also after a crash */
    public LastRows(Path folder) {
        this.folder = folder;
    }

    /** Adds or replaces a row, and returns its memory. */
    public long put(Entry row) {
        recent.add(row);
        heldBytes += bytes(row);
        if (heldBytes > 2 * sortedBytes) {
            sort();
        }
        return bytes(row);
    }

    /** Sorts the rows in memory, and drops the replaced ones. Equal keys keep their order. */
    private void sort() {
        recent.sort(BY_KEY);
        int kept = 0;
        for (int at = 0; at < recent.size(); at++) {
            Entry row = recent.get(at);
            if (at + 1 < recent.size() && BY_KEY.compare(row, recent.get(at + 1)) == 0) {
                heldBytes -= bytes(row);
            } else {
                recent.set(kept++, row);
            }
        }
        recent.subList(kept, recent.size()).clear();
        sortedBytes = heldBytes;
    }

    private static long bytes(Entry row) {
        return (long) ROW_BYTES + row.key.length + row.text.length;
    }

    public long heldBytes() {
        return heldBytes;
    }

    /** Visits the rows that are not deleted. */
    public void forEach(Visitor visitor) throws IOException {
        merge(runs, row -> {
            if (row.cells > 0) {
                visitor.visit(row);
            }
        });
    }

    /** Moves the rows in memory to the disk. */
    public void spill() throws IOException {
        List<Run> merged = runs.size() < RUNS_MAX ? List.of() : List.copyOf(runs);
        runs.add(0, write(merged));
        runs.removeAll(merged);
        recent.clear();
        recent.trimToSize();
        heldBytes = 0;
        sortedBytes = 0;
        close(merged);
    }

    private Run write(List<Run> merged) throws IOException {
        FileChannel file = Spool.newScratchFile(folder);
        try {
            var out = new BufferedOutputStream(Channels.newOutputStream(file), BUFFER_BYTES);
            long rows = merge(merged, row -> {
                out.write(ByteBuffer.allocate(HEAD_BYTES)
                        .putInt(row.key.length)
                        .putInt(row.text.length)
                        .putInt(row.cells)
                        .array());
                out.write(row.key);
                out.write(row.text);
            });
            out.flush();
            return new Run(file, rows);
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    /** Visits the newest entry of each key in the memory and in these runs, and returns their number. */
    private long merge(List<Run> older, Visitor visitor) throws IOException {
        var heads =
                new PriorityQueue<Head>(Comparator.comparing(Head::row, BY_KEY).thenComparingInt(Head::age));
        sort();
        Iterator<Entry> inMemory = recent.iterator();
        advance(() -> inMemory.hasNext() ? inMemory.next() : null, 0, heads);
        for (int i = 0; i < older.size(); i++) {
            advance(new RunCursor(older.get(i)), i + 1, heads);
        }
        long visited = 0;
        Entry last = null;
        for (Head head = heads.poll(); head != null; head = heads.poll()) {
            if (last == null || BY_KEY.compare(last, head.row()) != 0) {
                last = head.row();
                visitor.visit(last);
                visited++;
            }
            advance(head.rest(), head.age(), heads);
        }
        return visited;
    }

    private static void advance(Cursor cursor, int age, PriorityQueue<Head> heads) throws IOException {
        Entry row = cursor.next();
        if (row != null) {
            heads.add(new Head(row, age, cursor));
        }
    }

    @Override
    public void close() throws IOException {
        close(runs);
    }

    private static void close(List<Run> unused) throws IOException {
        for (Run run : unused) {
            run.file().close();
        }
    }

    private static final class RunCursor implements Cursor {
        private final DataInputStream in;
        private long remaining;

        RunCursor(Run run) throws IOException {
            in = new DataInputStream(
                    new BufferedInputStream(Channels.newInputStream(run.file().position(0)), BUFFER_BYTES));
            remaining = run.rows();
        }

        @Override
        public @Nullable Entry next() throws IOException {
            if (remaining-- <= 0) {
                return null;
            }
            ByteBuffer head = ByteBuffer.wrap(read(HEAD_BYTES));
            return new Entry(read(head.getInt()), read(head.getInt()), head.getInt());
        }

        private byte[] read(int length) throws IOException {
            byte[] bytes = new byte[length];
            in.readFully(bytes);
            return bytes;
        }
    }
}
