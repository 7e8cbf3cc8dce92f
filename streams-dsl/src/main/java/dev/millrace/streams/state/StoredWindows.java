package dev.millrace.streams.state;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.state.table.ByteRow;
import dev.millrace.streams.state.table.Cursor;
import dev.millrace.streams.state.table.MergedCursor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;

/** Reads the entries of a {@link TaskStore} by the start of their window, wherever they are kept. The task's thread only. */
public final class StoredWindows {

    /** The result of a search that finds no window. */
    public static final long NONE = -1;

    private final TaskStore store;
    private final EntryCache cache;
    private final ChangelogFormat format;

    /** Receives an entry. */
    @FunctionalInterface
    public interface Reader {
        void accept(Object key, long windowStartMs, Object value, long timestampMs);
    }

    StoredWindows(TaskStore store, EntryCache cache, ChangelogFormat format) {
        this.store = store;
        this.cache = cache;
        this.format = format;
    }

    /** Returns the earliest start of a window from the time on, or {@link #NONE}. */
    public long firstFrom(long startMs) {
        Long inMemory = cache.entries.windowStarts().ceiling(startMs);
        long stored = firstStored(startMs, inMemory == null ? Long.MAX_VALUE : inMemory, true);
        return stored != NONE || inMemory == null ? stored : inMemory;
    }

    /** Returns the latest start of a window before the time, or {@link #NONE}. */
    public long lastBefore(long startMs) {
        Long inMemory = cache.entries.windowStarts().lower(startMs);
        return Math.max(inMemory == null ? NONE : inMemory, firstStored(0, startMs, false));
    }

    /** Reads the entries of the windows that start from the first time on and before the second, in the order of start and serialized key. */
    public void read(long fromMs, long beforeMs, Reader reader) {
        for (long startMs = firstFrom(fromMs);
                startMs != NONE && startMs < beforeMs;
                startMs = firstFrom(startMs + 1)) {
            try (Cursor rows =
                    new MergedCursor(cache.storedWindows(startMs, startMs + 1, true), inMemory(startMs), true)) {
                for (ByteRow row = rows.next(); row != null; row = rows.next()) {
                    byte[] value = requireNonNull(row.value());
                    reader.accept(
                            format.readKey(EntryCache.withoutPrefix(row.key())),
                            startMs,
                            format.readValue(EntryCache.withoutPrefix(value)),
                            EntryCache.prefix(value));
                }
            }
        }
    }

    /** Returns the entries of a window that are in memory, as the changes of the table's rows. */
    private Cursor inMemory(long startMs) {
        var rows = new ArrayList<ByteRow>();
        for (StateEntry entry : cache.entries.entriesBetween(startMs, startMs + 1)) {
            byte[] value = store.valueBytes(entry);
            rows.add(new ByteRow(
                    EntryCache.prefixed(startMs, format.keyOf(entry)),
                    value == null ? null : EntryCache.prefixed(entry.timestampMs, value)));
        }
        rows.sort((one, other) -> Arrays.compareUnsigned(one.key(), other.key()));
        Iterator<ByteRow> sorted = rows.iterator();
        return () -> sorted.hasNext() ? sorted.next() : null;
    }

    private long firstStored(long fromMs, long beforeMs, boolean forward) {
        try (Cursor rows = cache.storedWindows(fromMs, beforeMs, forward)) {
            ByteRow first = rows.next();
            return first == null ? NONE : EntryCache.prefix(first.key());
        }
    }
}
