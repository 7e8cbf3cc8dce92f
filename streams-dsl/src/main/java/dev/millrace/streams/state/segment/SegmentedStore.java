package dev.millrace.streams.state.segment;

import dev.millrace.streams.state.ChangelogBuffer;
import dev.millrace.streams.state.ChangelogFormat;
import dev.millrace.streams.state.ChangelogWriter;
import dev.millrace.streams.state.RestorableStore;
import dev.millrace.streams.state.StoreSetup;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/**
 * A store of rows by key, time and qualifier (see {@link SegmentLayout}), which are searched by key and span of time. Its
 * changelog has the bytes of Kafka Streams' window and session stores. Rows expire only when the operator says so.
 *
 * <p>Keys are passed as the result of {@link #keyBytes}, so that a record's key is serialized once. Times are not negative. The task's thread only.
 */
public final class SegmentedStore implements RestorableStore {

    /** A segment may have more rows than a transaction can delete, so one call deletes this many, and two for each row that was written since the last. */
    static final int EXPIRED_ROWS_MIN = 10_000;

    private final SegmentLayout layout;
    private final ChangelogFormat format;
    private final ChangelogWriter changelog;
    private final ChangelogBuffer buffer;
    private final TimedTable table;
    private long rowsWritten;

    private SegmentedStore(StoreSetup setup, SegmentLayout layout, long retentionMs, boolean indexed) {
        this.layout = layout;
        this.format = new ChangelogFormat(setup.serdes(), setup.topic(), false);
        this.changelog = setup.changelog();
        this.buffer = new ChangelogBuffer(setup, Integer.MAX_VALUE);
        this.table = new TimedTable(setup, layout, retentionMs, indexed);
    }

    /**
     * Opens a store that is searched by key.
     *
     * @param retentionMs about how long rows are needed; a segment is half as long
     */
    public static SegmentedStore open(StoreSetup setup, SegmentLayout layout, long retentionMs) {
        return new SegmentedStore(setup, layout, retentionMs, false);
    }

    /** Opens a store that can also be read {@link #byTime}. That takes a second write for each row. */
    public static SegmentedStore openIndexed(StoreSetup setup, SegmentLayout layout, long retentionMs) {
        return new SegmentedStore(setup, layout, retentionMs, true);
    }

    public byte[] keyBytes(Object key) {
        return format.keyBytes(key).clone();
    }

    public Object key(TimedRow row) {
        return readKey(row.key());
    }

    public Object readKey(byte[] key) {
        return format.readKey(key);
    }

    /** Returns null if the serde has no bytes for the value. The program may still change them. */
    public byte @Nullable [] valueBytes(Object value) {
        return format.valueBytes(value);
    }

    public Object readValue(byte[] value) {
        return format.readValue(value);
    }

    public Object value(TimedRow row) {
        return format.readValue(row.valueBytes());
    }

    /** Returns a row that is not yet stored, or null if the value is null or its serde has no bytes for it. */
    public @Nullable TimedRow row(byte[] key, long timeMs, long qualifier, @Nullable Object value, long timestampMs) {
        byte[] bytes = value == null ? null : format.valueBytes(value);
        return bytes == null ? null : new TimedRow(key, timeMs, qualifier, TimedRow.content(timestampMs, bytes));
    }

    /** Adds a record beside those of the same key and time. Returns its row, or null if it has no bytes or its segment has expired. */
    public @Nullable TimedRow append(byte[] key, long timeMs, Object value) {
        TimedRow row = row(key, timeMs, table.nextSequence(), value, timeMs);
        return row != null && put(row) ? row : null;
    }

    /** Adds or replaces a row. Returns false, and stores nothing, if its segment has expired. */
    public boolean put(TimedRow row) {
        if (!table.put(row)) {
            return false;
        }
        rowsWritten++;
        log(row);
        return true;
    }

    public void remove(TimedRow row) {
        removeUnlogged(row);
        logDeletion(row);
    }

    /**
     * Adds, replaces or removes a row. Its changes are combined, and reach the changelog at the next {@link #flush}.
     *
     * @param before null if the row is absent
     * @param after null to remove it
     */
    public void change(@Nullable TimedRow before, @Nullable TimedRow after) {
        if (after != null) {
            table.put(after);
            rowsWritten++;
            buffer.append(recordKey(after), after.valueBytes(), after.timestampMs(), before == null);
        } else if (before != null) {
            removeUnlogged(before);
            buffer.append(recordKey(before), null, before.timestampMs(), false);
        }
    }

    /** Sends the combined changes to the changelog. Call it between records, before each commit, and often enough to bound their memory. */
    public void flush() {
        buffer.flush();
    }

    /** Removes a row from the table alone. If the changelog has it, the caller has to call {@link #logDeletion} before the next commit. */
    public void removeUnlogged(TimedRow row) {
        table.remove(row.key(), row.timeMs(), row.qualifier());
    }

    @SuppressWarnings("ReferenceEquality")
    private void log(TimedRow row) {
        if (changelog != ChangelogWriter.NONE) {
            changelog.append(recordKey(row), row.valueBytes(), row.timestampMs());
        }
    }

    public @Nullable TimedRow get(byte[] key, long timeMs, long qualifier) {
        return table.get(key, timeMs, qualifier);
    }

    /** Reads the rows of a key between two times, both included, in the order of time and qualifier. */
    public TimedCursor ofKey(byte[] key, long fromMs, long toMs, boolean forward) {
        return table.ofKey(key, fromMs, toMs, forward);
    }

    /**
     * Reads the rows of all keys between two times, both included, in the order of time, a session's start, key and sequence number. A caller that
     * removes rows continues from the time of the last one: a search may have to step over removed rows.
     */
    public TimedCursor byTime(long fromMs, long toMs, boolean forward) {
        return table.byTime(fromMs, toMs, forward);
    }

    /** Reads all rows, in no guaranteed order. */
    public TimedCursor all() {
        return table.all();
    }

    /**
     * Deletes the segments that end by the time, with a tombstone for each row. Large ones take several calls. Searches may find the rows that are
     * left, as they find the earlier rows of the time's own segment. The caller must write no row before the time afterwards.
     */
    public void expireBefore(long timeMs) {
        if (timeMs > 0) {
            table.discardBefore(timeMs, EXPIRED_ROWS_MIN + 2 * rowsWritten, this::logDeletion);
        }
        rowsWritten = 0;
    }

    @Override
    public void restore(List<ConsumerRecord<byte[], byte[]>> records) {
        for (ConsumerRecord<byte[], byte[]> record : records) {
            table.restore(
                    layout.withoutSuffix(record.key(), 0),
                    layout.timeMs(record.key()),
                    layout.qualifier(record.key()),
                    record.value() == null ? null : TimedRow.content(record.timestamp(), record.value()));
        }
    }

    public void logDeletion(TimedRow row) {
        changelog.append(recordKey(row), null, row.timestampMs());
    }

    private byte[] recordKey(TimedRow row) {
        return layout.timedKey(row.key(), row.timeMs(), row.qualifier());
    }
}
