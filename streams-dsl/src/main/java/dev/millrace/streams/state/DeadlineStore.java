package dev.millrace.streams.state;

import dev.millrace.streams.state.table.ByteRow;
import dev.millrace.streams.state.table.ByteTable;
import dev.millrace.streams.state.table.Cursor;
import dev.millrace.streams.state.table.KeyRange;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/**
 * A store whose keys each have a deadline, and are also read in the order of their deadlines. The changelog has only the entries; the index is
 * derived from them. The arrays must not be changed. The task's thread only.
 *
 * <pre>
 * entry: 0, key           -> deadline, payload
 * index: 1, deadline, key -> nothing
 * </pre>
 */
public final class DeadlineStore implements RestorableStore {

    public static final byte[] NO_PAYLOAD = {};

    private static final byte ENTRY = 0;
    private static final byte INDEX = 1;
    private static final int INDEX_HEAD_BYTES = 1 + Long.BYTES;

    private final ByteTable table;
    private final ChangelogFormat format;
    private final ChangelogBuffer changelog;

    /** No row of the index is lower. A search from here need not step over deleted rows. */
    private byte[] floor = {INDEX};

    private boolean firstIsKnown;
    private @Nullable Deadline first;

    /** A key with its deadline, which is not negative. */
    public record Deadline(byte[] key, long timeMs) {}

    /** The deadline of a key, and the bytes that were stored with it. */
    public record Entry(long deadlineMs, ByteBuffer payload) {}

    public DeadlineStore(StoreSetup setup) {
        this.table = PlainTableOwner.open(setup, "deadlines");
        this.format = new ChangelogFormat(setup.serdes(), setup.topic(), false);
        this.changelog = new ChangelogBuffer(setup);
    }

    /** Serializes a key with the store's serde. */
    public byte[] keyBytes(Object key) {
        return format.keyBytes(key).clone();
    }

    public Object readKey(byte[] key) {
        return format.readKey(key);
    }

    public @Nullable Entry get(byte[] key) {
        byte[] value = table.get(entryKey(key));
        if (value == null) {
            return null;
        }
        ByteBuffer content = ByteBuffer.wrap(value);
        return new Entry(content.getLong(), content);
    }

    /** Adds or replaces an entry. The timestamp is that of the changelog's record. */
    public void put(byte[] key, long deadlineMs, byte[] payload, long timestampMs) {
        byte[] value = ByteBuffer.allocate(Long.BYTES + payload.length)
                .putLong(deadlineMs)
                .put(payload)
                .array();
        boolean replaced = write(key, value);
        changelog.append(key, value, timestampMs, !replaced);
    }

    public void remove(byte[] key, long timestampMs) {
        if (write(key, null)) {
            changelog.append(key, null, timestampMs, false);
        }
    }

    /** Returns the earliest deadline; among equal ones, that of the lowest key. Repeated calls cost nothing. */
    public @Nullable Deadline first() {
        if (!firstIsKnown) {
            first = find(floor, true, 0);
            floor = first == null ? new byte[] {INDEX + 1} : indexKey(first.key(), first.timeMs());
            firstIsKnown = true;
        }
        return first;
    }

    public @Nullable Deadline second() {
        return find(floor, true, 1);
    }

    /** Returns the earliest deadline at or after the time. */
    public @Nullable Deadline firstFrom(long timeMs) {
        return find(indexKey(NO_PAYLOAD, timeMs), true, 0);
    }

    public @Nullable Deadline last() {
        return first() == null ? null : find(floor, false, 0);
    }

    /** Sends the combined changes to the changelog. */
    public void flush() {
        changelog.flush();
    }

    @Override
    public void restore(List<ConsumerRecord<byte[], byte[]>> records) {
        records.forEach(record -> write(record.key(), record.value()));
    }

    /** Returns whether the key had an entry. */
    private boolean write(byte[] key, byte @Nullable [] value) {
        byte[] entryKey = entryKey(key);
        byte[] before = table.get(entryKey);
        if (before == null && value == null) {
            return false;
        }
        table.put(entryKey, value);
        if (before != null) {
            byte[] indexKey = indexKey(key, ByteBuffer.wrap(before).getLong());
            table.put(indexKey, null);
            firstIsKnown &= !Arrays.equals(indexKey, floor);
        }
        if (value != null) {
            byte[] indexKey = indexKey(key, ByteBuffer.wrap(value).getLong());
            table.put(indexKey, NO_PAYLOAD);
            if (Arrays.compareUnsigned(indexKey, floor) < 0) {
                floor = indexKey;
                firstIsKnown = false;
            }
        }
        return before != null;
    }

    private @Nullable Deadline find(byte[] from, boolean forward, int skipped) {
        try (Cursor index = table.scan(new KeyRange(from, null), forward)) {
            ByteRow row = index.next();
            for (int left = skipped; left > 0 && row != null; left--) {
                row = index.next();
            }
            return row == null
                    ? null
                    : new Deadline(
                            Arrays.copyOfRange(row.key(), INDEX_HEAD_BYTES, row.key().length),
                            ByteBuffer.wrap(row.key()).getLong(1));
        }
    }

    private static byte[] entryKey(byte[] key) {
        return ByteBuffer.allocate(1 + key.length).put(ENTRY).put(key).array();
    }

    private static byte[] indexKey(byte[] key, long deadlineMs) {
        return ByteBuffer.allocate(INDEX_HEAD_BYTES + key.length)
                .put(INDEX)
                .putLong(deadlineMs)
                .put(key)
                .array();
    }
}
