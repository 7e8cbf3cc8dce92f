package dev.millrace.streams.operator.relation.store;

import static java.util.Objects.requireNonNull;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.rows.binary.BinaryOutput;
import dev.millrace.streams.operator.MemoryAccount;
import dev.millrace.streams.record.stored.OrderedNumbers;
import dev.millrace.streams.record.stored.SortKeys;
import dev.millrace.streams.record.stored.StoredRows;
import dev.millrace.streams.state.RestorableStore;
import dev.millrace.streams.state.StoreSetup;
import dev.millrace.streams.state.table.ByteKey;
import dev.millrace.streams.state.table.ByteRow;
import dev.millrace.streams.state.table.ByteTable;
import dev.millrace.streams.state.table.Cursor;
import dev.millrace.streams.state.table.KeyRange;
import dev.millrace.streams.state.table.TableOwner;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/**
 * The state of one operator. Entries change as objects, and reach the changelog once for each commit. A {@linkplain #key key} begins with its
 * deadline, so the entries that expire are the first of the table.
 */
public final class RowStore implements RestorableStore, TableOwner {

    /** The deadline of all keys in a store without expiry. */
    public static final long NO_DEADLINE = 0;

    /** An estimate of an entry's heap, beside its {@linkplain StoreEntry#objectBytes objects}: a fixed part, and a multiple of its bytes. */
    private static final int ENTRY_BYTES = 160;

    private static final int HEAP_PER_BYTE = 3;

    /** So few entries rarely outlive a collection of the young generation. */
    private static final int NEW_ENTRIES_MAX = 1024;

    /** The data that a store keeps beside its entries, also for operators downstream. */
    public enum Guest {
        RESULT_CHANGES(0),
        FAILING_ROWS(1),
        HELD_KEYS(2);

        private final int part;

        Guest(int part) {
            this.part = part;
        }
    }

    public record Due(long deadlineMs, long part, byte[] key, byte[] value) {}

    private final StoreSetup setup;
    private final MemoryAccount memory;
    private final ByteTable table;
    private final BinaryOutput keys = new BinaryOutput();
    private final ArrayList<StoreEntry> unwritten = new ArrayList<>();
    private final ArrayList<StoreEntry> unlogged = new ArrayList<>();
    private Map<ByteKey, StoreEntry> cache = new HashMap<>();
    private long cachedBytes;

    /** The part of {@link #cachedBytes} that belongs to entries which don't {@linkplain StoreEntry#recurs recur}. */
    private long singleUseBytes;

    /** The number of entries at the start of each list that {@link #logNewKeys} has left to the flush. */
    private int keptUnwritten;

    private int keptUnlogged;
    private boolean hasLoggedEarly;

    /** No entry has an earlier deadline. */
    private long firstDeadlineMs = Long.MIN_VALUE;

    public RowStore(StoreSetup setup, MemoryAccount memory) {
        this.setup = setup;
        this.memory = memory;
        this.table = setup.tables().open(setup.topic(), this);
    }

    /** @param part tells apart the operator's kinds of entries */
    public byte[] key(long deadlineMs, int part, @Nullable Object[] row, int[] columns) {
        firstDeadlineMs = Math.min(firstDeadlineMs, deadlineMs);
        keys.begin(0);
        OrderedNumbers.write(deadlineMs, keys);
        keys.writeLong(part);
        for (int column : columns) {
            SortKeys.write(row[column], keys);
        }
        return keys.finish();
    }

    /** Returns the key of a part that has only one. */
    public byte[] key(int part) {
        return key(NO_DEADLINE, part, new Object[0], new int[0]);
    }

    /** Returns the beginning of the keys of such data for one operator. Their deadline never comes, and they never have entries. */
    public byte[] guestKey(Guest kind, String name) {
        return key(Long.MAX_VALUE, kind.part, new Object[] {name}, new int[] {0});
    }

    /** Returns the entry of a key, also if it has no value. */
    public <E extends StoreEntry> E entry(byte[] key, Function<byte @Nullable [], E> reader) {
        return entry(key, table::get, reader);
    }

    /** @param flushed returns the key's value at the last flush, for a caller who knows it without the table */
    @SuppressWarnings("unchecked") // A key's part decides its class.
    public <E extends StoreEntry> E entry(
            byte[] key, Function<byte[], byte @Nullable []> flushed, Function<byte @Nullable [], E> reader) {
        StoreEntry known = cache.get(new ByteKey(key));
        if (known != null) {
            return (E) known;
        }
        byte[] stored = flushed.apply(key);
        return admit(key, stored, reader.apply(stored));
    }

    /** Returns the entry of a key for reading only. It is cached only if it is likely to be read again, since a load reads very many keys once. */
    @SuppressWarnings("unchecked") // A key's part decides its class.
    public <E extends StoreEntry> E peek(byte[] key, Function<byte @Nullable [], E> reader) {
        var wanted = new ByteKey(key);
        StoreEntry known = cache.get(wanted);
        if (known != null) {
            return (E) known;
        }
        byte[] stored = table.get(key);
        E entry = reader.apply(stored);
        return stored != null && table.admits(wanted.hashCode()) ? admit(key, stored, entry) : entry;
    }

    public RowBag bag(byte[] key) {
        return entry(key, stored -> new RowBag(this, stored));
    }

    private <E extends StoreEntry> E admit(byte[] key, byte @Nullable [] stored, E entry) {
        entry.key = key;
        entry.inChangelog = stored != null;
        cache.put(new ByteKey(key), entry);
        resize(entry, stored == null ? 0 : stored.length);
        return entry;
    }

    /** Counts the memory of an entry whose value has about this many bytes. */
    void resize(StoreEntry entry, int valueBytes) {
        setHeapBytes(entry, ENTRY_BYTES + HEAP_PER_BYTE * (entry.key.length + valueBytes) + entry.objectBytes());
    }

    /** Counts the memory that an entry has gained or lost since it was last measured. */
    public void grow(StoreEntry entry, long bytes) {
        if (bytes != 0) {
            setHeapBytes(entry, entry.heapBytes + (int) bytes);
        }
    }

    private void setHeapBytes(StoreEntry entry, int heapBytes) {
        int growth = heapBytes - entry.heapBytes;
        entry.heapBytes = heapBytes;
        cachedBytes += growth;
        singleUseBytes += entry.recurs() ? 0 : growth;
        memory.onGrowth(Math.max(0, growth));
    }

    public void set(StoreEntry.Plain entry, @Nullable Object @Nullable [] row) {
        entry.row = row;
        onChanged(entry);
        write();
    }

    public void onChanged(StoreEntry entry) {
        if (!entry.unwritten) {
            entry.unwritten = true;
            unwritten.add(entry);
        }
    }

    /** Reads a key that never has an entry. */
    public byte @Nullable [] get(byte[] key) {
        return table.get(key);
    }

    /** Writes a key that never has an entry, and logs it at once. */
    public void put(byte[] key, byte @Nullable [] value, long nowMs) {
        table.put(key, value);
        setup.changelog().append(key, value, nowMs);
        memory.onGrowth(key.length + (value == null ? 0 : value.length));
    }

    public Cursor scan(KeyRange range, boolean forward) {
        write();
        return table.scan(range, forward);
    }

    /** Returns the entries with a prefix, from a key on, but not the rows of their bags. That key and the returned ones lack the prefix. */
    public Cursor scanEntries(byte[] prefix, byte[] from) {
        Cursor rows = scan(
                new KeyRange(
                        Member.concat(prefix, from), KeyRange.withPrefix(prefix).to()),
                true);
        return new Cursor() {
            private byte @Nullable [] last;

            @Override
            public @Nullable ByteRow next() {
                for (ByteRow row = rows.next(); row != null; row = rows.next()) {
                    if (last == null || Arrays.mismatch(last, row.key()) < last.length) {
                        last = row.key();
                        return new ByteRow(Arrays.copyOfRange(last, prefix.length, last.length), row.value());
                    }
                }
                return null;
            }

            @Override
            public void close() {
                rows.close();
            }
        };
    }

    /** Deletes the entries up to a deadline, in the order of their keys. Returns false if the time was up before. A flush must follow. */
    public boolean expire(long deadlineMs, Consumer<Due> action, BooleanSupplier timeIsUp) {
        if (deadlineMs < firstDeadlineMs) {
            return true;
        }
        try (Cursor rows = scan(new KeyRange(key(firstDeadlineMs, 0, new Object[0], new int[0]), null), true)) {
            for (ByteRow row = rows.next(); row != null; row = rows.next()) {
                var in = new BinaryInput(row.key(), 0);
                firstDeadlineMs = OrderedNumbers.read(in);
                if (firstDeadlineMs > deadlineMs) {
                    return true;
                }
                action.accept(new Due(firstDeadlineMs, in.readLong(), row.key(), requireNonNull(row.value())));
                delete(row);
                if (timeIsUp.getAsBoolean()) {
                    return false;
                }
            }
        } catch (ValueException e) {
            throw StoredRows.damaged(e);
        }
        firstDeadlineMs = Long.MAX_VALUE;
        return true;
    }

    private void delete(ByteRow row) {
        StoreEntry known = cache.get(new ByteKey(row.key()));
        StoreEntry entry = known != null ? known : admit(row.key(), row.value(), new StoreEntry.Plain(null));
        entry.expired = true;
        onChanged(entry);
    }

    private void write() {
        unwritten.forEach(this::write);
        unwritten.clear();
        keptUnwritten = 0;
    }

    private void write(StoreEntry entry) {
        byte[] value = entry.expired ? null : entry.toBytes();
        if (value != null || entry.inChangelog || entry.written != null) {
            table.put(entry.key, value);
        }
        resize(entry, value == null ? 0 : value.length);
        entry.written = value;
        entry.unwritten = false;
        if (!entry.unlogged) {
            entry.unlogged = true;
            unlogged.add(entry);
        }
    }

    private void log(StoreEntry entry, boolean mayStay, long nowMs) {
        if (entry.written != null || entry.inChangelog) {
            setup.changelog().append(entry.key, entry.written, nowMs);
        }
        entry.inChangelog = entry.written != null;
        entry.written = null;
        entry.unlogged = false;
        if (!mayStay || !entry.inChangelog) {
            cache.remove(new ByteKey(entry.key));
            setHeapBytes(entry, 0);
        }
    }

    public boolean hasManyNewChanges() {
        return unwritten.size() - keptUnwritten + unlogged.size() - keptUnlogged >= NEW_ENTRIES_MAX;
    }

    /**
     * Flushes only the new keys, and drops their entries, so that the keys of a load don't pile up as objects. If such a key changes again, it
     * waits for the flush like any other. No operator may keep an entry, and the store must have no {@link RowTree}, whose pages refer to each other.
     */
    public void logNewKeys(long nowMs) {
        logEarly(entry -> !entry.inChangelog, nowMs);
    }

    /** Flushes those changed entries that a condition selects, of all that the last call has not passed over. */
    private void logEarly(Predicate<StoreEntry> isLogged, long nowMs) {
        keptUnwritten = take(unwritten, keptUnwritten, isLogged, this::write);
        keptUnlogged = take(unlogged, keptUnlogged, isLogged, entry -> log(entry, false, nowMs));
        hasLoggedEarly = true;
    }

    /** Removes entries from a list, beginning at an index. Returns the list's new size. */
    private static int take(
            List<StoreEntry> entries, int from, Predicate<StoreEntry> isTaken, Consumer<StoreEntry> taker) {
        int kept = from;
        for (int at = from; at < entries.size(); at++) {
            StoreEntry entry = entries.get(at);
            if (isTaken.test(entry)) {
                taker.accept(entry);
            } else {
                entries.set(kept++, entry);
            }
        }
        entries.subList(kept, entries.size()).clear();
        return kept;
    }

    /** Returns whether the table may have keys that are newer than the last flush, and have no entry. */
    boolean hasLoggedEarly() {
        return hasLoggedEarly;
    }

    public void flush(long nowMs) {
        write();
        unlogged.forEach(entry -> log(entry, entry.recurs(), nowMs));
        unlogged.clear();
        keptUnlogged = 0;
        hasLoggedEarly = false;
    }

    /** Returns the memory that {@link #spill} would free. */
    public long spillableBytes(boolean allEntries) {
        return Math.max(tableBytes(), allEntries ? cachedBytes : singleUseBytes);
    }

    /**
     * Moves the table's changes to the disk, or the cached entries to the table, whichever take more memory.
     *
     * @param allEntries whether no operator keeps an entry; the call then counts as a flush. Otherwise the entries that recur stay
     */
    public void spill(boolean allEntries, long nowMs) {
        if (tableBytes() > (allEntries ? cachedBytes : singleUseBytes)) {
            table.spill();
        } else if (allEntries) {
            flush(nowMs);
            evict();
        } else {
            keptUnwritten = 0;
            keptUnlogged = 0;
            logEarly(entry -> !entry.recurs(), nowMs);
            cache.values().removeIf(entry -> !entry.recurs());
            cachedBytes -= singleUseBytes;
            singleUseBytes = 0;
        }
    }

    private long tableBytes() {
        return table.memoryBytes() - cachedBytes;
    }

    /** Frees the thread's memory during long work, if necessary. Returns whether the entries of this store may have left the cache. */
    boolean relieve() {
        return memory.relieve(null);
    }

    @Override
    public void restore(List<ConsumerRecord<byte[], byte[]>> records) {
        records.forEach(record -> table.restore(record.key(), record.value()));
    }

    @Override
    public String name() {
        return setup.spec().name();
    }

    @Override
    public String layout() {
        return setup.spec().layout();
    }

    @Override
    public boolean hasCache() {
        return true;
    }

    @Override
    public long cachedBytes() {
        return cachedBytes;
    }

    @Override
    public void evict() {
        cache = new HashMap<>();
        unwritten.trimToSize();
        unlogged.trimToSize();
        cachedBytes = 0;
        singleUseBytes = 0;
    }
}
