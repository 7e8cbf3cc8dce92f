package dev.millrace.streams.kafka.store;

import dev.millrace.streams.state.segment.SegmentLayout;
import dev.millrace.streams.state.segment.SegmentSearch;
import dev.millrace.streams.state.segment.Segments;
import dev.millrace.streams.state.table.Tables;
import java.util.Arrays;
import java.util.Collection;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.internals.SegmentedBytesStore;
import org.apache.kafka.streams.state.internals.SessionKeySchema;
import org.jspecify.annotations.Nullable;

/** Holds the windows or sessions of a store, and drops them when they leave its retention. */
final class SegmentedTableStore extends TableStore implements SegmentedBytesStore {

    private final KeySchema schema;
    private final SegmentLayout layout;
    private final boolean timestamped;
    private final IntConsumer continueSequence;
    private final Segments segments;
    private int lastSequence;

    /**
     * Creates a store.
     *
     * @param continueSequence receives the last restored sequence number, so that new duplicates don't overwrite old ones
     */
    SegmentedTableStore(
            String name,
            Tables tables,
            KeySchema schema,
            boolean timestamped,
            Segments segments,
            IntConsumer continueSequence) {
        super(name, tables);
        this.schema = schema;
        this.layout = schema instanceof SessionKeySchema ? SegmentLayout.SESSIONS : SegmentLayout.WINDOWS;
        this.timestamped = timestamped;
        this.segments = segments;
        this.continueSequence = continueSequence;
    }

    @Override
    public String layout() {
        return (layout == SegmentLayout.SESSIONS ? "sessions" : "windows")
                + (timestamped ? "-timestamped/" : "/")
                + segments.layout();
    }

    @Override
    long[] attributes() {
        return LongStream.concat(LongStream.of(lastSequence), segments.attributes())
                .toArray();
    }

    @Override
    void resume(long[] attributes) {
        lastSequence = (int) attributes[0];
        segments.resume(Arrays.copyOfRange(attributes, 1, attributes.length));
        continueSequence.accept(lastSequence);
    }

    @Override
    void restore(Collection<ConsumerRecord<byte[], byte[]>> records) {
        for (ConsumerRecord<byte[], byte[]> record : records) {
            byte[] row = admit(record.key());
            if (row != null) {
                table().restore(row, record.value());
            }
        }
        continueSequence.accept(lastSequence);
    }

    @Override
    public void put(Bytes key, byte @Nullable [] value) {
        byte[] row = admit(key.get());
        if (row == null) {
            countExpiredWrite();
        } else {
            write(row, copy(value));
        }
    }

    @Override
    public void remove(Bytes key) {
        byte[] row = admit(key.get());
        if (row != null) {
            write(row, null);
        }
    }

    /** Advances the stream time for a write. Returns the row's key, or null if its segment has expired. */
    private byte @Nullable [] admit(byte[] key) {
        long timeMs = layout.timeMs(key);
        if (layout == SegmentLayout.WINDOWS) {
            lastSequence = (int) layout.qualifier(key);
        }
        return segments.admit(timeMs, table()) ? SegmentLayout.rowKey(segments.of(timeMs), key) : null;
    }

    @Override
    public byte @Nullable [] get(Bytes key) {
        long timeMs = layout.timeMs(key.get());
        return timeMs < retainedFromMs() ? null : read(SegmentLayout.rowKey(segments.of(timeMs), key.get()));
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> fetch(Bytes key, long fromMs, long toMs) {
        return ofKey(key, fromMs, toMs, true);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> backwardFetch(Bytes key, long fromMs, long toMs) {
        return ofKey(key, fromMs, toMs, false);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> fetch(
            @Nullable Bytes keyFrom, @Nullable Bytes keyTo, long fromMs, long toMs) {
        return ofKeys(keyFrom, keyTo, fromMs, toMs, true);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> backwardFetch(
            @Nullable Bytes keyFrom, @Nullable Bytes keyTo, long fromMs, long toMs) {
        return ofKeys(keyFrom, keyTo, fromMs, toMs, false);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> fetchAll(long fromMs, long toMs) {
        return ofKeys(null, null, fromMs, toMs, true);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> backwardFetchAll(long fromMs, long toMs) {
        return ofKeys(null, null, fromMs, toMs, false);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> all() {
        return ofKeys(null, null, 0, Long.MAX_VALUE, true);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> backwardAll() {
        return ofKeys(null, null, 0, Long.MAX_VALUE, false);
    }

    private RowIterator ofKey(Bytes key, long wantedFromMs, long toMs, boolean forward) {
        long fromMs = Math.max(wantedFromMs, retainedFromMs());
        return search(
                schema.lowerRangeFixedSize(key, fromMs),
                schema.upperRangeFixedSize(key, toMs),
                segmentsOf(fromMs, toMs),
                row -> layout.matches(row, key.get(), key.get(), fromMs, toMs),
                forward);
    }

    private RowIterator ofKeys(
            @Nullable Bytes keyFrom, @Nullable Bytes keyTo, long wantedFromMs, long toMs, boolean forward) {
        long fromMs = Math.max(wantedFromMs, retainedFromMs());
        return search(
                schema.lowerRange(keyFrom, fromMs),
                schema.upperRange(keyTo, toMs),
                segmentsOf(fromMs, toMs),
                row -> layout.matches(row, bytes(keyFrom), bytes(keyTo), fromMs, toMs),
                forward);
    }

    private RowIterator search(
            @Nullable Bytes first,
            @Nullable Bytes last,
            NavigableSet<Long> searched,
            Predicate<byte[]> filter,
            boolean forward) {
        var rows = new SegmentSearch(this::table, searched, bytes(first), bytes(last), filter, forward);
        return new RowIterator(this, rows, SegmentLayout.PREFIX_BYTES);
    }

    /**
     * Returns a copy, since an iterator must not reach segments that are added after it was opened. A session lies in the segment of its end, which
     * may be any time after the latest start.
     */
    private NavigableSet<Long> segmentsOf(long fromMs, long toMs) {
        var copy = new TreeSet<Long>();
        segments.between(fromMs, layout == SegmentLayout.SESSIONS ? Long.MAX_VALUE : toMs)
                .forEach(copy::add);
        return copy;
    }

    private long retainedFromMs() {
        return segments.horizonMs() + 1;
    }

    private static byte @Nullable [] bytes(@Nullable Bytes key) {
        return key == null ? null : key.get();
    }
}
