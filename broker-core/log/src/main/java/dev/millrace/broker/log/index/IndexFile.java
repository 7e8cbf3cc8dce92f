package dev.millrace.broker.log.index;

import dev.millrace.broker.log.directory.LogFileNames;
import dev.millrace.broker.log.directory.SegmentLocation;
import dev.millrace.broker.log.disk.DiskFile;
import dev.millrace.broker.log.disk.LogCorruptException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An index file with ascending entries of a fixed size. The latest entries are kept in memory, so that an append needs
 * no system call and an idle log only a few hundred bytes. They are written to the file when there are many, or when
 * the segment is sealed. A crash before that costs a scan of the end of the segment.
 *
 * <p>A small index from an earlier run is read whole and closed. Like a new one, it then takes no file descriptor.
 *
 * <p>One thread writes; any thread reads.
 */
public final class IndexFile {
    private static final int TAIL_ENTRIES_FIRST = 4;

    /** The tail's limit grows with the index: an idle log holds its tail for good, and a busy one should rarely write it. */
    private static final int SMALL_TAIL_ENTRIES = 32;

    private static final int STORED_PER_TAIL_ENTRY = 16;
    private static final int TAIL_ENTRIES_MAX = 512;

    /** Below this number, a search reads all remaining entries at once, which costs no more than reading one. */
    private static final int BLOCK_ENTRIES = 64;

    /** The layout of an index. An entry has a key to search by and a value. */
    public enum Kind {
        /** Relative offset of the last record of a batch, and position of the batch: 4 + 4 bytes. */
        OFFSET(LogFileNames.OFFSET_INDEX, 8) {
            @Override
            long key(ByteBuffer buffer, int at) {
                return buffer.getInt(at);
            }

            @Override
            int value(ByteBuffer buffer, int at) {
                return buffer.getInt(at + 4);
            }

            @Override
            void put(ByteBuffer buffer, long key, int value) {
                buffer.putInt((int) key).putInt(value);
            }
        },
        /** Largest timestamp so far, and relative offset of the last record of the batch that has it: 8 + 4 bytes. */
        TIME(LogFileNames.TIME_INDEX, 12) {
            @Override
            long key(ByteBuffer buffer, int at) {
                return buffer.getLong(at);
            }

            @Override
            int value(ByteBuffer buffer, int at) {
                return buffer.getInt(at + 8);
            }

            @Override
            void put(ByteBuffer buffer, long key, int value) {
                buffer.putLong(key).putInt(value);
            }
        };

        final String suffix;
        final int entryBytes;

        Kind(String suffix, int entryBytes) {
            this.suffix = suffix;
            this.entryBytes = entryBytes;
        }

        abstract long key(ByteBuffer buffer, int at);

        abstract int value(ByteBuffer buffer, int at);

        abstract void put(ByteBuffer buffer, long key, int value);
    }

    /** The column to search. Both ascend. */
    public enum By {
        KEY,
        VALUE
    }

    /** The arrays hold the entries from {@code stored} on. They only grow, so readers may keep an old view. */
    private record View(int stored, long[] keys, int[] values) {
        private static final View EMPTY = new View(0, new long[0], new int[0]);

        static View withoutTail(int stored) {
            return stored == 0 ? EMPTY : new View(stored, EMPTY.keys, EMPTY.values);
        }
    }

    private final Kind kind;
    private final SegmentLocation location;
    private final String stage;
    private volatile @Nullable DiskFile file;
    private volatile View view;
    private volatile int count;

    /** The entries in the file while it is not open. Writer only. */
    private int entriesInClosedFile;

    private IndexFile(Kind kind, SegmentLocation location, String stage, @Nullable DiskFile file, int stored) {
        this.kind = kind;
        this.location = location;
        this.stage = stage;
        this.file = file;
        this.view = View.withoutTail(stored);
        this.count = stored;
    }

    /**
     * Creates an empty index. Its file is created with the first entry that is stored.
     *
     * @param stage a suffix for the file's name during a cleaning
     */
    public static IndexFile empty(Kind kind, SegmentLocation location, String stage) {
        return new IndexFile(kind, location, stage, null, 0);
    }

    static IndexFile empty(Kind kind, SegmentLocation location) {
        return empty(kind, location, "");
    }

    /** Opens an index file. Returns null if it is missing or ends in the middle of an entry. */
    public static @Nullable IndexFile open(Kind kind, SegmentLocation location) throws IOException {
        String path = location.path(kind.suffix);
        DiskFile file;
        try {
            file = location.disk().open(path, false);
        } catch (NoSuchFileException none) {
            return null;
        }
        long size = file.size();
        if (size % kind.entryBytes != 0) {
            file.close();
            return null;
        }
        var index = new IndexFile(kind, location, "", file, (int) (size / kind.entryBytes));
        if (index.count > SMALL_TAIL_ENTRIES) {
            return index;
        }
        try (file) {
            return index.inMemory();
        }
    }

    private IndexFile inMemory() throws IOException {
        Cursor stored = cursor();
        if (count > 0) {
            stored.loadBlock(0, count - 1);
        }
        IndexFile copy = empty(kind, location, stage);
        for (int i = 0; i < count; i++) {
            copy.add(stored.key(i), stored.value(i));
        }
        copy.entriesInClosedFile = count;
        return copy;
    }

    int count() {
        return count;
    }

    long sizeInBytes() {
        return (long) count * kind.entryBytes;
    }

    void add(long key, int value) throws IOException {
        View current = view;
        int inTail = count - current.stored;
        int tailMax = Math.min(TAIL_ENTRIES_MAX, Math.max(SMALL_TAIL_ENTRIES, current.stored / STORED_PER_TAIL_ENTRY));
        if (inTail == tailMax) {
            store();
            current = view;
            inTail = 0;
        }
        if (inTail == current.keys.length) {
            int capacity = Math.min(tailMax, Math.max(TAIL_ENTRIES_FIRST, 2 * inTail));
            current = new View(
                    current.stored, Arrays.copyOf(current.keys, capacity), Arrays.copyOf(current.values, capacity));
            view = current;
        }
        current.keys[inTail] = key;
        current.values[inTail] = value;
        count = current.stored + inTail + 1; // publishes the entry
    }

    /** Writes the entries in memory to the file. */
    public void store() throws IOException {
        View current = view;
        int inTail = count - current.stored;
        DiskFile open = file;
        if (open == null) {
            open = openOrCreate();
            open.truncate((long) entriesInClosedFile * kind.entryBytes);
            file = open;
        }
        if (inTail == 0) {
            return;
        }
        ByteBuffer bytes = ByteBuffer.allocate(inTail * kind.entryBytes);
        for (int i = 0; i < inTail; i++) {
            kind.put(bytes, current.keys[i], current.values[i]);
        }
        open.write(bytes.flip(), (long) current.stored * kind.entryBytes);
        view = View.withoutTail(current.stored + inTail);
    }

    private DiskFile openOrCreate() throws IOException {
        return location.disk().open(location.path(kind.suffix + stage), true);
    }

    /** Removes the entries from {@code keep} on. Only before the index has readers. */
    public void truncate(int keep) throws IOException {
        if (file == null && keep <= entriesInClosedFile) {
            try (DiskFile closed = openOrCreate()) {
                closed.truncate((long) keep * kind.entryBytes);
            }
            entriesInClosedFile = keep;
            count = keep;
            return;
        }
        store();
        DiskFile open = Objects.requireNonNull(file);
        open.truncate((long) keep * kind.entryBytes);
        view = View.withoutTail(keep);
        count = keep;
    }

    /** Forces the entries written by {@link #store} to disk. */
    public void force() throws IOException {
        DiskFile open = file;
        if (open != null) {
            open.force();
        }
    }

    public void close() throws IOException {
        DiskFile open = file;
        if (open != null) {
            open.close();
        }
    }

    /** Reads entries from a consistent view of the index. One cursor per search. */
    public final class Cursor {
        private final View seen = view;
        private final int entries = Math.min(count, seen.stored + seen.keys.length);
        private ByteBuffer block = ByteBuffer.allocate(0);
        private int blockFirst;

        int entries() {
            return entries;
        }

        /** Returns the last entry whose column is at most {@code target}, or -1. */
        public int floor(long target, By by) throws IOException {
            int low = 0;
            int high = entries - 1;
            if (seen.stored > 0 && seen.stored < entries) {
                if (column(seen.stored, by) <= target) {
                    low = seen.stored;
                } else {
                    high = seen.stored - 1;
                }
            }
            while (low <= high) {
                int middle = (low + high) >>> 1;
                if (middle < seen.stored && high - low < BLOCK_ENTRIES) {
                    loadBlock(low, Math.min(high, seen.stored - 1));
                }
                if (column(middle, by) <= target) {
                    low = middle + 1;
                } else {
                    high = middle - 1;
                }
            }
            return high;
        }

        public long key(int index) throws IOException {
            if (index >= seen.stored) {
                return seen.keys[index - seen.stored];
            }
            int at = blockAt(index);
            return kind.key(block, at);
        }

        public int value(int index) throws IOException {
            if (index >= seen.stored) {
                return seen.values[index - seen.stored];
            }
            int at = blockAt(index);
            return kind.value(block, at);
        }

        private long column(int index, By by) throws IOException {
            return by == By.KEY ? key(index) : value(index);
        }

        private int blockAt(int index) throws IOException {
            loadBlock(index, index);
            return (index - blockFirst) * kind.entryBytes;
        }

        private void loadBlock(int first, int last) throws IOException {
            if (first >= blockFirst && (last - blockFirst + 1) * kind.entryBytes <= block.limit()) {
                return;
            }
            int bytes = (last - first + 1) * kind.entryBytes;
            if (block.capacity() < bytes) {
                block = ByteBuffer.allocate(bytes);
            }
            block.clear().limit(bytes);
            blockFirst = first;
            DiskFile open = Objects.requireNonNull(file);
            if (open.read(block, (long) first * kind.entryBytes) < bytes) {
                throw new LogCorruptException(open.description() + " ends before entry " + last
                        + ": delete the file, and the next start rebuilds it");
            }
            block.flip();
        }
    }

    public Cursor cursor() {
        return new Cursor();
    }
}
