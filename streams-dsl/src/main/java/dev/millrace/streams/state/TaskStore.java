package dev.millrace.streams.state;

import dev.millrace.streams.errors.RecordFailedException;
import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.plan.SerdeUse;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.state.table.Tables;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * The state of a store in one task. Updates are combined per key until the store is flushed, then go downstream and to the
 * changelog in the same order. A store without a cache sends each update at once.
 *
 * <p>Values behave as if they passed through their serde: changing an aggregate in place has no effect here without an
 * update.
 *
 * <p>The state in memory is ahead of the committed one. After an aborted transaction, a new store continues from the
 * last checkpoint and the changelog.
 */
public final class TaskStore implements RestorableStore {

    private final StoreSpec spec;
    private final KeyIdentity identities;
    private final EntryCache cache;
    private final ChangelogFormat format;
    private final ChangelogWriter changelog;
    private final int dirtyMax;
    private final ArrayDeque<StateEntry> dirty = new ArrayDeque<>();
    private Downstream downstream = (entry, value, before) -> {};

    /** Null if each deletion is sent. */
    private @Nullable BooleanSupplier mayBeReplay;

    /**
     * Creates an empty store.
     *
     * @param topic the changelog's name, which the serdes receive
     * @param dirtyMax the number of changed keys to combine; 0 or less for none
     */
    public TaskStore(StoreSpec spec, SerdeUse.Pair serdes, String topic, ChangelogWriter changelog, int dirtyMax) {
        this(spec, serdes, topic, changelog, dirtyMax, Tables.IN_MEMORY);
    }

    /** Creates a store over one of the task's tables. */
    public TaskStore(
            StoreSpec spec,
            SerdeUse.Pair serdes,
            String topic,
            ChangelogWriter changelog,
            int dirtyMax,
            Tables tables) {
        this.spec = spec;
        this.format = new ChangelogFormat(serdes, topic, spec.isWindowed());
        this.identities = new KeyIdentity(serdes.key().serde(), format);
        this.cache = new EntryCache(
                spec.name(), identities, format, spec.isWindowed(), tables, spec.logged() ? topic : null);
        this.changelog = changelog;
        this.dirtyMax = spec.cached() ? dirtyMax : 0;
    }

    /** Kept for programs built with the first version of the library. */
    public TaskStore(
            StoreSpec spec,
            Serde<?> keySerde,
            Serde<?> valueSerde,
            String topic,
            ChangelogWriter changelog,
            int dirtyMax) {
        this(
                spec,
                SerdeUse.Pair.of(spec.name(), "store '" + spec.name() + "'", "Materialized", keySerde, valueSerde),
                topic,
                changelog,
                dirtyMax);
    }

    /** The operators after the aggregate of this store. */
    @FunctionalInterface
    public interface Downstream {
        /**
         * Accepts a change.
         *
         * @param before the last accepted value; null if there was none or if no operator needs it
         */
        void accept(StateEntry entry, @Nullable Object value, @Nullable Object before);
    }

    public void feed(Downstream next) {
        this.downstream = next;
    }

    /** Keeps old values, which an operator downstream needs. Call it while the store is empty. */
    public void keepValuesBeforeChange() {
        cache.keepsSent = true;
    }

    /**
     * Has the cache send no deletion of a row that it has never sent, as in Kafka Streams. That does not apply if the store can lack a row that has
     * gone downstream: without a changelog, or in a replay.
     */
    public void skipNeedlessDeletions(BooleanSupplier replayCheck) {
        this.mayBeReplay = dirtyMax > 0 && spec.logged() ? replayCheck : null;
    }

    public StoreSpec spec() {
        return spec;
    }

    /** Returns the number of changed keys that the store combines; 0 or less if it has no cache. */
    public int dirtyMax() {
        return dirtyMax;
    }

    /** Returns the number of entries in memory. */
    public int size() {
        return cache.entries.size();
    }

    public @Nullable StateEntry find(Object key, long windowStartMs) {
        return cache.find(key, windowStartMs);
    }

    public StateEntry findOrAdd(Object key, long windowStartMs) {
        return cache.findOrAdd(key, windowStartMs);
    }

    /** Returns all entries, and reads the stored ones into memory to do so. For test drivers. */
    public Iterator<StateEntry> entries() {
        cache.loadAll();
        return cache.entries.iterator();
    }

    /**
     * Passes the next entries to the action, wherever they are kept. The store must be flushed.
     *
     * @param position the result of the last call; empty for the first one
     * @return the position of the next entry, or null if there is none
     */
    public byte @Nullable [] scan(byte[] position, int entriesMax, Consumer<StateEntry> action) {
        return cache.scan(position, entriesMax, action);
    }

    /** Implements {@link StoreReader#someKeys}. */
    public List<Object> someKeys(int keysMax) {
        return Stream.concat(cache.entries.withValues(keysMax).stream().map(this::key), cache.storedKeys(keysMax))
                .limit(keysMax)
                .toList();
    }

    /** Returns the entry's key. Changing it has no effect here. */
    public Object key(StateEntry entry) {
        if (entry.key != null) {
            return entry.key;
        }
        return entry.identity instanceof KeyIdentity.Bytes known ? format.readKey(known.bytes()) : entry.identity;
    }

    /** Returns the entry's value, or null. Changing it has no effect here. */
    public @Nullable Object value(StateEntry entry) {
        return entry.value instanceof byte[] bytes ? format.readValue(bytes) : entry.value;
    }

    /** Returns whether any change waits to be sent. */
    public boolean hasUnsent() {
        return !dirty.isEmpty();
    }

    /** Returns whether the entry has a change that waits to be sent. */
    public boolean isUnsent(StateEntry entry) {
        return entry.dirty;
    }

    /** Returns the entry's value as it was last sent, or null. It requires {@link #keepValuesBeforeChange}. */
    public @Nullable Object sentValue(StateEntry entry) {
        return entry.sent == null ? null : format.readValue(entry.sent);
    }

    /** Returns an object that is equal for two keys of the same entry. */
    public Object identityOf(Object key) {
        Object identity = identities.of(key);
        return identity instanceof KeyIdentity.Bytes made ? made.copy() : identity;
    }

    /** Returns the entry's serialized value, or null. It must not be changed. */
    public byte @Nullable [] valueBytes(StateEntry entry) {
        return entry.value == null || entry.value instanceof byte[]
                ? (byte[]) entry.value
                : format.valueBytes(entry.value);
    }

    /** Sets the entry's value. Null deletes it. */
    public void update(StateEntry entry, @Nullable Object value, long timestampMs) {
        entry.value = value == null || FixedTypes.include(value) ? value : ownBytes(value);
        entry.timestampMs = timestampMs;
        if (!entry.logged && mayBeReplay != null) {
            entry.logged = mayBeReplay.getAsBoolean(); // The row may have gone downstream before the crash.
        }
        if (dirtyMax <= 0) {
            send(entry, value);
        } else if (!entry.dirty) {
            entry.dirty = true;
            dirty.add(entry);
            if (dirty.size() > dirtyMax) {
                sendFirst();
            }
        }
    }

    /** Updates an entry whose value was set directly. Kept for programs built with the first version of the library. */
    public void changed(StateEntry entry) {
        update(entry, entry.value, entry.timestampMs);
    }

    /** Sends all combined changes downstream and to the changelog, in the order in which the keys were first changed. */
    public void flush() {
        flush(() -> false);
    }

    /**
     * Sends combined changes.
     *
     * @return false if the time was up before all were sent
     */
    public boolean flush(BooleanSupplier timeIsUp) {
        while (!dirty.isEmpty()) {
            sendFirst();
            if (timeIsUp.getAsBoolean()) {
                return dirty.isEmpty();
            }
        }
        return true;
    }

    /** Removes closed windows. Kept for programs built with the first version of the library. */
    public void expire(TimeWindows windows, long streamTimeMs) {
        expireBefore(windows.earliestStart(Math.max(0, windows.closeTime(streamTimeMs))));
    }

    /** Removes the windows that start before the time. Call it after a flush, since removed entries are not sent. */
    public void expireBefore(long windowStartMs) {
        cache.entries.entriesBetween(0, windowStartMs).forEach(this::delete);
        cache.expireStored(windowStartMs, changelog);
    }

    /** Returns the entries of a windowed store in the order of their windows. */
    public StoredWindows byWindow() {
        return new StoredWindows(this, cache, format);
    }

    @Override
    public void onRestoreStart(long startOffset, long endOffset) {
        cache.onRestoreStart(endOffset - startOffset);
    }

    @Override
    public void onStandbyStart(long startOffset) {
        cache.onRestoreStart(Long.MAX_VALUE);
    }

    @Override
    public void restore(List<ConsumerRecord<byte[], byte[]>> records) {
        for (ConsumerRecord<byte[], byte[]> record : records) {
            try {
                restore(record.key(), record.value(), record.timestamp());
            } catch (RuntimeException e) {
                throw new RecordFailedException(
                        "Store '" + spec.name() + "' can't be rebuilt, topic=" + record.topic() + " partition="
                                + record.partition() + " offset=" + record.offset()
                                + ": its serdes can't read what it wrote earlier (" + e.getMessage()
                                + "). Give the store another name if its type has changed.",
                        e);
            }
        }
    }

    /** Applies a record of the changelog. */
    public void restore(byte[] key, byte @Nullable [] value, long timestampMs) {
        cache.restore(key, value, timestampMs);
    }

    private byte @Nullable [] ownBytes(Object value) {
        byte[] bytes = format.valueBytes(value);
        return bytes == null ? null : bytes.clone();
    }

    private void sendFirst() {
        StateEntry entry = dirty.remove();
        entry.dirty = false;
        send(entry, value(entry));
    }

    @SuppressWarnings("ReferenceEquality")
    private void send(StateEntry entry, @Nullable Object value) {
        byte[] before = entry.sent;
        if (entry.value == null) {
            delete(entry);
            if (mayBeReplay != null && !entry.logged) {
                return;
            }
        } else if (cache.keepsSent || changelog != ChangelogWriter.NONE || !entry.unsaved) {
            log(entry, entry.value);
        } else if (entry.value instanceof byte[] bytes) {
            cache.changed(entry, bytes.length);
        }
        downstream.accept(entry, value, before == null ? null : format.readValue(before));
    }

    private void log(StateEntry entry, Object value) {
        byte[] bytes = value instanceof byte[] known ? known : format.valueBytes(value);
        byte[] key = format.recordKey(entry);
        changelog.append(key, bytes, entry.timestampMs);
        cache.changed(entry, key.length + (bytes == null ? 0 : bytes.length));
        entry.logged = true;
        entry.sent = cache.keepsSent ? bytes : null;
    }

    private void delete(StateEntry entry) {
        cache.remove(entry);
        if (entry.logged) {
            changelog.append(format.recordKey(entry), null, entry.timestampMs);
        }
    }
}
