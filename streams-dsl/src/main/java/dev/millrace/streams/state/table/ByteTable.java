package dev.millrace.streams.state.table;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * An ordered table of bytes. Changes stay in memory until a checkpoint, which the engine writes only when all of them are committed. After an
 * abort the table is dropped, and a new one continues from the storage.
 *
 * <p>Arrays are shared, not copied: neither side may change them. The task's thread writes; any thread may read.
 */
public final class ByteTable {

    /** The heap that a cached row takes besides the bytes of key and value. */
    private static final int SLOT_BYTES = 112;

    private static final int SORTED_NODE_BYTES = 40;

    private final TableStorage storage;
    private final TableOwner owner;
    private final boolean cachesReads;
    private Map<Slot, Slot> slots = new HashMap<>();
    private List<Slot> changed = new ArrayList<>();
    /** Rows from the changelog. They have no slots until the table is used, and a checkpoint before that writes them as they are. */
    private PackedRows restored = new PackedRows();

    /** Has all changes of an owner with a cache, in place of the slots, until a scan needs them in order. */
    private @Nullable PackedChanges packed;

    /** Older than {@link #restored}, and newer than the storage. */
    private @Nullable DetachedWrite detached;

    /** Built by the first scan, and kept across checkpoints while scans go on: most tables are never scanned. */
    private @Nullable SortedChanges sorted;

    /**
     * From this key on, {@link #sorted} has all rows, so that scans need no storage. Keys of windows begin with their segment of time, which
     * puts the partners of a join here.
     */
    private byte[] residentFrom = KeyRange.ALL.from();

    private long residentBytes;
    private boolean scanned;

    private byte[] floor = KeyRange.ALL.from();
    private long slotBytes;

    /** A key with its present value, which is null if the table has none. Equal by key. */
    private static final class Slot implements Comparable<Slot> {
        final byte[] key;
        byte @Nullable [] value;
        boolean changed;
        /** Whether the slot stays once its change is written. */
        boolean admitted;
        /** Whether the storage has the key; null while that is unknown. */
        @Nullable
        Boolean stored;

        Slot(byte[] key) {
            this.key = key;
        }

        @Override
        public int compareTo(Slot other) {
            return Arrays.compareUnsigned(key, other.key);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Slot that && Arrays.equals(key, that.key);
        }

        @Override
        public int hashCode() {
            return ByteKey.hash(key);
        }
    }

    public ByteTable(TableStorage storage, TableOwner owner) {
        this.storage = storage;
        this.owner = owner;
        this.cachesReads = !owner.hasCache();
    }

    public synchronized byte @Nullable [] get(byte[] key) {
        if (packed != null) {
            ByteRow change = packed.get(key);
            return change != null ? change.value() : storage.get(key);
        }
        unpack();
        var probe = new Slot(key);
        Slot slot = slots.get(probe);
        if (slot != null) {
            return slot.value;
        }
        byte[] value = storage.get(key);
        if (cachesReads) {
            probe.value = value;
            probe.stored = value != null;
            probe.admitted = storage.admits(probe.hashCode());
            slots.put(probe, probe);
            slotBytes += SLOT_BYTES + key.length + length(value);
        }
        return value;
    }

    /** Does the same as {@link TableStorage#admits}, for an owner with a cache. */
    public synchronized boolean admits(int keyHash) {
        return storage.admits(keyHash);
    }

    /** Sets the value of a key. Null deletes it. */
    public synchronized void put(byte[] key, byte @Nullable [] value) {
        awaitDetached();
        if (!cachesReads && !isInUse() && restored.size() == 0) {
            packed = new PackedChanges();
        }
        if (packed == null || !packed.put(key, value)) {
            unpack();
            putSlot(key, value);
        }
    }

    private void putSlot(byte[] key, byte @Nullable [] value) {
        var probe = new Slot(key);
        Slot slot = slots.putIfAbsent(probe, probe);
        if (slot == null) {
            slot = probe;
            slotBytes += SLOT_BYTES + key.length;
        }
        slotBytes += length(value) - length(slot.value);
        slot.value = value;
        if (!slot.changed) {
            slot.changed = true;
            changed.add(slot);
        }
        if (sorted != null) {
            index(sorted, slot);
        }
    }

    /** Does the same as {@link #put}, faster for many rows that are not read in between. */
    public synchronized void restore(byte[] key, byte @Nullable [] value) {
        if (isInUse()) {
            put(key, value);
        } else {
            restored.add(key, value);
        }
    }

    private void unpack() {
        awaitDetached();
        if (packed != null || restored.size() > 0) {
            PackedRows rows = takePacked();
            rows.unsorted().forEach(row -> putSlot(row.key(), row.value()));
            rows.release();
        }
    }

    /** Removes and returns the packed changes, or else the restored rows. A table never has both. */
    private PackedRows takePacked() {
        PackedRows rows = packed != null ? packed.rows : restored;
        packed = null;
        restored = new PackedRows();
        return rows;
    }

    public synchronized Cursor scan(KeyRange range, boolean forward) {
        unpack();
        if (range.endsBefore(range.from())) {
            return () -> null;
        }
        if (sorted == null) {
            residentFrom = afterStoredKeys();
            var built = new SortedChanges();
            changed.forEach(slot -> index(built, slot));
            sorted = built;
        }
        scanned = true;
        if (isResident(range.from())) {
            return sorted.scan(range, forward);
        }
        KeyRange stored = range.endsBefore(residentFrom) ? range : new KeyRange(range.from(), residentFrom);
        return new MergedCursor(storage.scan(stored, forward), sorted.scan(range, forward), forward);
    }

    private byte[] afterStoredKeys() {
        try (Cursor backward = storage.scan(KeyRange.ALL, false)) {
            ByteRow last = backward.next();
            return last == null ? KeyRange.ALL.from() : Arrays.copyOf(last.key(), last.key().length + 1);
        }
    }

    private boolean isResident(byte[] key) {
        return Arrays.compareUnsigned(key, residentFrom) >= 0;
    }

    /** Lets the next checkpoint delete all lower keys. The store must not use them again. */
    public synchronized void discardBelow(byte[] key) {
        floor = key;
    }

    /** Returns the lowest key in a range as of the last checkpoint, or null. Unlike a scan, it leaves restored rows packed. */
    public synchronized byte @Nullable [] firstStoredKey(KeyRange range) {
        awaitDetached();
        try (Cursor rows = storage.scan(range, true)) {
            ByteRow first = rows.next();
            return first == null ? null : first.key();
        }
    }

    /** Returns the lowest keys of a range. */
    public List<byte[]> firstKeys(KeyRange range, int keysMax) {
        var keys = new ArrayList<byte[]>();
        try (Cursor rows = scan(range, true)) {
            for (ByteRow row = rows.next(); row != null && keys.size() < keysMax; row = rows.next()) {
                keys.add(row.key());
            }
        }
        return keys;
    }

    public synchronized long estimatedRows() {
        unpack();
        long rows = storage.estimatedRows();
        for (Slot slot : changed) {
            rows += (slot.value == null ? 0 : 1) - (isStored(slot) ? 1 : 0);
        }
        return Math.max(0, rows);
    }

    /** Returns an estimate of the memory that changes and cached rows take, including the owner's. The task's thread only. */
    public synchronized long memoryBytes() {
        return slotBytes
                + packedBytes()
                + restored.memoryBytes()
                + (detached == null ? 0 : detached.memoryBytes())
                + residentBytes
                + (sorted == null ? 0 : (long) changed.size() * SORTED_NODE_BYTES)
                + owner.cachedBytes();
    }

    /**
     * Writes all changes, which must be committed, to the storage.
     *
     * @param evict whether to free the memory of all rows too
     */
    public void checkpoint(Uuid topicId, long offset, long nowMs, boolean evict) {
        // The owner runs outside the lock: queries take its locks first.
        write(prepare(topicId, offset, nowMs), evict);
        if (evict) {
            owner.evict();
        }
    }

    /** Moves uncommitted changes to the storage. Until the next checkpoint, a new table is then rebuilt from the whole changelog. */
    public void spill() {
        write(prepare(Uuid.ZERO_UUID, -1, 0), true);
    }

    /**
     * Begins a checkpoint of restored rows or of committed, packed changes, and returns its write for another thread. Meanwhile {@link #restore}
     * goes on, and reads and other writes wait. A table with slots writes its checkpoint at once, and returns null.
     */
    public @Nullable Runnable detachCheckpoint(Uuid topicId, long offset, long nowMs) {
        Checkpoint checkpoint = prepare(topicId, offset, nowMs);
        synchronized (this) {
            if (!slots.isEmpty() || sorted != null) {
                write(checkpoint, false);
                return null;
            }
            awaitDetached();
            detached = new DetachedWrite(storage, takePacked(), floor, checkpoint);
            return detached;
        }
    }

    /** Returns the memory of packed changes, which any checkpoint frees. It includes room for their slots, which a scan may need at any time. */
    public synchronized long packedBytes() {
        return packed == null ? 0 : packed.rows.memoryBytes() + (long) SLOT_BYTES * packed.keys();
    }

    /** Returns the memory of the restored rows that no checkpoint has taken. */
    public synchronized long restoredBytes() {
        return restored.memoryBytes();
    }

    /** Returns whether a detached checkpoint has yet to end. */
    public synchronized boolean isWriting() {
        return detached != null && !detached.hasEnded();
    }

    /** Waits for a detached checkpoint. If that has failed, this and each later use of the table throws its exception. */
    public synchronized void awaitDetached() {
        if (detached != null) {
            detached.await();
            detached = null;
        }
    }

    /** Frees the memory of packed rows that no checkpoint has taken. The storage must be closed. */
    public synchronized void dropPacked() {
        takePacked().release();
    }

    private boolean isInUse() {
        return packed != null || !slots.isEmpty() || sorted != null;
    }

    private Checkpoint prepare(Uuid topicId, long offset, long nowMs) {
        return new Checkpoint(owner.layout(), topicId, offset, nowMs, owner.prepareCheckpoint());
    }

    private synchronized void write(Checkpoint checkpoint, boolean evict) {
        awaitDetached();
        PackedRows rows = takePacked();
        for (Slot slot : changed) {
            boolean withoutEffect = slot.value == null && Boolean.FALSE.equals(slot.stored);
            if (!withoutEffect) {
                rows.add(slot.key, slot.value);
            }
        }
        rows.moveTo(storage, floor, checkpoint);
        if (evict || !cachesReads || storage.isOnHeap()) {
            slots = new HashMap<>();
            slotBytes = 0;
        } else {
            changed.forEach(this::markStored);
        }
        changed = new ArrayList<>();
        if (sorted != null && scanned && cachesReads && !evict) {
            sorted.removeBelow(isResident(floor) ? floor : residentFrom);
            residentBytes = sorted.heapBytes();
        } else {
            sorted = null;
            residentBytes = 0;
        }
        scanned = false;
    }

    /** Keeps a row only if its key has been looked up repeatedly. Joins, for one, read by scans alone. */
    private void markStored(Slot slot) {
        if (slot.value == null || !slot.admitted) {
            slots.remove(slot);
            slotBytes -= SLOT_BYTES + slot.key.length + length(slot.value);
        } else {
            slot.changed = false;
            slot.stored = true;
        }
    }

    /** Leaves out deletions that hide nothing: a queue or a growing session would make each scan step over all of them. */
    private void index(SortedChanges index, Slot slot) {
        if (slot.value == null && (!isStored(slot) || isResident(slot.key))) {
            index.remove(slot.key);
        } else {
            index.put(slot.key, slot.value);
        }
    }

    private boolean isStored(Slot slot) {
        if (slot.stored == null) {
            slot.stored = storage.get(slot.key) != null;
        }
        return slot.stored;
    }

    private static int length(byte @Nullable [] value) {
        return value == null ? 0 : value.length;
    }
}
