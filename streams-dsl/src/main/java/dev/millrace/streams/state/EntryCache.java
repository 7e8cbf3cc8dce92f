package dev.millrace.streams.state;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.state.table.ByteRow;
import dev.millrace.streams.state.table.ByteTable;
import dev.millrace.streams.state.table.Cursor;
import dev.millrace.streams.state.table.KeyRange;
import dev.millrace.streams.state.table.TableOwner;
import dev.millrace.streams.state.table.Tables;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the entries of a {@link TaskStore} as objects in front of its {@link ByteTable}. Changed entries become rows only at a checkpoint, and the
 * table is not read while all entries are in memory.
 *
 * <p>A row's key is the window's start, if any, and the key. Its value is the event time and the value.
 */
final class EntryCache implements TableOwner {

    /** The heap that an entry takes besides the bytes of key and value. */
    private static final int ENTRY_BYTES = 128;

    private static final long RESTORED_AS_OBJECTS_MAX = 50_000;

    final StateTable entries;
    boolean keepsSent;

    private final String name;
    private final ChangelogFormat format;
    private final boolean windowed;
    private final ByteTable table;
    private List<StateEntry> unsaved = new ArrayList<>();
    private boolean complete = true;
    private long heapBytes;
    /** The table has no window that starts earlier. */
    private long expiredBeforeMs;

    EntryCache(
            String name,
            KeyIdentity identities,
            ChangelogFormat format,
            boolean windowed,
            Tables tables,
            @Nullable String changelog) {
        this.name = name;
        this.entries = new StateTable(identities);
        this.format = format;
        this.windowed = windowed;
        this.table = tables.open(changelog, this);
    }

    @Nullable
    StateEntry find(Object key, long windowStartMs) {
        if (complete) {
            return entries.find(key, windowStartMs);
        }
        StateEntry entry = findOrAdd(key, windowStartMs);
        return entry.value == null && !entry.dirty ? null : entry;
    }

    StateEntry findOrAdd(Object key, long windowStartMs) {
        StateEntry entry = entries.findOrAdd(key, windowStartMs);
        if (entry.heapBytes == 0) {
            load(entry);
        }
        return entry;
    }

    /** Reads all rows of the table into memory. */
    void loadAll() {
        if (!complete) {
            scanTable(KeyRange.ALL.from(), Integer.MAX_VALUE, entry -> {});
        }
    }

    /** Implements {@link TaskStore#scan}. */
    byte @Nullable [] scan(byte[] position, int entriesMax, Consumer<StateEntry> action) {
        saveAll(false);
        return scanTable(position, entriesMax, action);
    }

    private byte @Nullable [] scanTable(byte[] position, int entriesMax, Consumer<StateEntry> action) {
        byte[] floor = rowKey(KeyRange.ALL.from(), expiredBeforeMs);
        try (Cursor rows =
                table.scan(new KeyRange(Arrays.compareUnsigned(position, floor) > 0 ? position : floor, null), true)) {
            ByteRow row = rows.next();
            for (int left = entriesMax; row != null && left > 0; left--, row = rows.next()) {
                byte[] key = windowed ? withoutPrefix(row.key()) : row.key();
                action.accept(findOrAdd(format.readKey(key), windowed ? prefix(row.key()) : StateEntry.NO_WINDOW));
            }
            return row == null ? null : row.key();
        }
    }

    /** Returns the first keys of the table, unless all entries are in memory. An entry may have deleted its row. */
    Stream<Object> storedKeys(int keysMax) {
        if (complete) {
            return Stream.of();
        }
        return table.firstKeys(new KeyRange(rowKey(KeyRange.ALL.from(), expiredBeforeMs), null), keysMax).stream()
                .map(key -> format.readKey(windowed ? withoutPrefix(key) : key));
    }

    private void load(StateEntry entry) {
        account(entry, 0);
        if (complete || (windowed && entry.windowStartMs < expiredBeforeMs)) {
            return;
        }
        byte[] key = rowKey(format.keyOf(entry), entry.windowStartMs);
        byte[] row = table.get(key);
        entry.usedOnce = !table.admits(entry.hash);
        if (row != null) {
            fill(entry, withoutPrefix(row), prefix(row));
            entry.stored = true;
            account(entry, key.length + row.length);
        }
    }

    private void fill(StateEntry entry, byte[] value, long timestampMs) {
        Object live = format.readValue(value);
        entry.value = live == null || FixedTypes.include(live) ? live : value;
        entry.timestampMs = timestampMs;
        entry.logged = true;
        entry.sent = keepsSent ? value : null;
    }

    /** Includes the entry in the next checkpoint. */
    void changed(StateEntry entry, int serializedBytes) {
        account(entry, serializedBytes);
        if (!entry.unsaved) {
            entry.unsaved = true;
            unsaved.add(entry);
        }
    }

    void remove(StateEntry entry) {
        entries.remove(entry);
        if (entry.unsaved) {
            entry.unsaved = false; // Its memory is free after the next checkpoint.
        } else {
            heapBytes -= entry.heapBytes;
        }
        if (entry.stored) {
            table.put(rowKey(format.keyOf(entry), entry.windowStartMs), null);
        }
    }

    /** Has the records of a long changelog go to the table without becoming objects. */
    void onRestoreStart(long records) {
        complete &= records < RESTORED_AS_OBJECTS_MAX;
    }

    void restore(byte[] recordKey, byte @Nullable [] value, long timestampMs) {
        long windowStartMs = format.readWindowStart(recordKey);
        if (!complete && entries.size() == 0) {
            table.restore(
                    rowKey(format.withoutWindow(recordKey), windowStartMs),
                    value == null ? null : prefixed(timestampMs, value));
            return;
        }
        StateEntry entry = findOrAdd(format.readRecordKey(recordKey), windowStartMs);
        if (value == null) {
            remove(entry);
        } else {
            fill(entry, value, timestampMs);
            changed(entry, recordKey.length + value.length);
        }
    }

    /** Reads the table's rows of the windows that start from the first time on and before the second. Entries in memory replace them. */
    Cursor storedWindows(long fromMs, long beforeMs, boolean forward) {
        if (complete) {
            return () -> null;
        }
        byte[] from = prefixed(Math.max(fromMs, expiredBeforeMs), new byte[0]);
        return table.scan(new KeyRange(from, prefixed(beforeMs, new byte[0])), forward);
    }

    /** Deletes the windows that start before the time and are not in memory. */
    void expireStored(long windowStartMs, ChangelogWriter changelog) {
        if (complete || windowStartMs <= expiredBeforeMs) {
            return;
        }
        try (Cursor rows = storedWindows(0, windowStartMs, true)) {
            for (ByteRow row = rows.next(); row != null; row = rows.next()) {
                byte[] key = withoutPrefix(row.key());
                changelog.append(format.recordKey(key, prefix(row.key())), null, prefix(requireNonNull(row.value())));
            }
        }
        table.discardBelow(prefixed(windowStartMs, new byte[0]));
        expiredBeforeMs = windowStartMs;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String layout() {
        return windowed ? "window-entries" : "entries";
    }

    @Override
    public void onResume(byte[] attributes) {
        complete = false;
    }

    @Override
    public byte[] prepareCheckpoint() {
        saveAll(true);
        return new byte[0];
    }

    private void saveAll(boolean dropsUsedOnce) {
        for (StateEntry entry : unsaved) {
            if (!entry.unsaved) {
                heapBytes -= entry.heapBytes;
                continue;
            }
            save(entry);
            if (dropsUsedOnce && entry.usedOnce && !entry.dirty) {
                entries.remove(entry);
                heapBytes -= entry.heapBytes;
            }
        }
        unsaved = new ArrayList<>();
    }

    private void save(StateEntry entry) {
        Object live = entry.value;
        byte[] value = live == null || live instanceof byte[] ? (byte[]) live : format.valueBytes(live);
        table.put(
                rowKey(format.keyOf(entry), entry.windowStartMs),
                value == null ? null : prefixed(entry.timestampMs, value));
        entry.unsaved = false;
        entry.stored = true;
    }

    @Override
    public boolean hasCache() {
        return true;
    }

    @Override
    public long cachedBytes() {
        return heapBytes;
    }

    @Override
    public void evict() {
        complete &= entries.size() == 0;
        entries.clear();
        heapBytes = 0;
    }

    private void account(StateEntry entry, int serializedBytes) {
        heapBytes += ENTRY_BYTES + serializedBytes - entry.heapBytes;
        entry.heapBytes = ENTRY_BYTES + serializedBytes;
    }

    private byte[] rowKey(byte[] key, long windowStartMs) {
        return windowed ? prefixed(windowStartMs, key) : key;
    }

    static byte[] prefixed(long prefix, byte[] rest) {
        return ByteBuffer.allocate(Long.BYTES + rest.length)
                .putLong(prefix)
                .put(rest)
                .array();
    }

    static byte[] withoutPrefix(byte[] bytes) {
        return Arrays.copyOfRange(bytes, Long.BYTES, bytes.length);
    }

    static long prefix(byte[] bytes) {
        return ByteBuffer.wrap(bytes).getLong();
    }
}
