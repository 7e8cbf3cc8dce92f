package dev.millrace.streams.kafka.store;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.state.segment.SegmentLayout;
import dev.millrace.streams.state.segment.Segments;
import dev.millrace.streams.state.table.ByteRow;
import dev.millrace.streams.state.table.Cursor;
import dev.millrace.streams.state.table.KeyRange;
import dev.millrace.streams.state.table.Tables;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.query.MultiVersionedKeyQuery;
import org.apache.kafka.streams.query.PositionBound;
import org.apache.kafka.streams.query.Query;
import org.apache.kafka.streams.query.QueryConfig;
import org.apache.kafka.streams.query.QueryResult;
import org.apache.kafka.streams.query.ResultOrder;
import org.apache.kafka.streams.query.VersionedKeyQuery;
import org.apache.kafka.streams.query.internals.InternalQueryResultUtil;
import org.apache.kafka.streams.state.VersionedKeyValueStore;
import org.apache.kafka.streams.state.VersionedRecord;
import org.apache.kafka.streams.state.VersionedRecordIterator;
import org.jspecify.annotations.Nullable;

/**
 * A versioned key-value store. A key has one row for its latest value, and for each time at which it was written a history row with the version
 * that ends there. History rows lie in the segment of that time, and expire with it.
 *
 * <p>A row's value is the version's timestamp and value; it is empty for a span in which the key has none. A write changes two rows, so all
 * methods lock the position.
 */
final class VersionedTableStore extends TableStore implements VersionedKeyValueStore<Bytes, byte[]> {

    private static final long LATEST_SEGMENT = Long.MAX_VALUE;
    private static final byte[] ABSENT = {};

    private final Segments segments;

    VersionedTableStore(String name, Tables tables, Segments segments) {
        super(name, tables);
        this.segments = segments;
    }

    /** A row, with the exclusive end of its validity. */
    private record Version(byte[] key, byte[] value, long validToMs) {

        static Version ofHistory(ByteRow row) {
            return new Version(
                    row.key(),
                    requireNonNull(row.value()),
                    ByteBuffer.wrap(row.key()).getLong(row.key().length - Long.BYTES) ^ Long.MIN_VALUE);
        }

        boolean isLatest() {
            return validToMs == PUT_RETURN_CODE_VALID_TO_UNDEFINED;
        }

        boolean startsBy(long timeMs) {
            return value.length > 0 && ByteBuffer.wrap(value).getLong() <= timeMs;
        }

        VersionedRecord<byte[]> toRecord() {
            byte[] plain = Arrays.copyOfRange(value, Long.BYTES, value.length);
            long timeMs = ByteBuffer.wrap(value).getLong();
            return isLatest() ? new VersionedRecord<>(plain, timeMs) : new VersionedRecord<>(plain, timeMs, validToMs);
        }
    }

    @Override
    public String layout() {
        return "versioned/" + segments.layout();
    }

    @Override
    long[] attributes() {
        return segments.attributes().toArray();
    }

    @Override
    void resume(long[] attributes) {
        segments.resume(attributes);
    }

    @Override
    void restore(Collection<ConsumerRecord<byte[], byte[]>> records) {
        for (ConsumerRecord<byte[], byte[]> record : records) {
            // The changelog has the refused writes too.
            if (record.timestamp() >= segments.horizonMs()) {
                put(Bytes.wrap(record.key()), record.value(), record.timestamp());
            }
        }
    }

    @Override
    public long put(Bytes key, byte @Nullable [] value, long timeMs) {
        synchronized (position) {
            if (timeMs < segments.horizonMs() || !segments.admit(timeMs, table())) {
                countExpiredWrite();
                return PUT_RETURN_CODE_NOT_PUT;
            }
            Version split = versionAt(key, timeMs);
            byte[] ending = historyKey(segments.of(timeMs), key, timeMs);
            if (split.value.length == 0 ? read(ending) == null : split.startsBy(timeMs - 1)) {
                write(ending, split.value);
            }
            if (value == null) {
                write(split.key, split.isLatest() ? null : ABSENT);
            } else {
                write(
                        split.key,
                        ByteBuffer.allocate(Long.BYTES + value.length)
                                .putLong(timeMs)
                                .put(value)
                                .array());
            }
            return split.validToMs;
        }
    }

    @Override
    public @Nullable VersionedRecord<byte[]> delete(Bytes key, long timeMs) {
        VersionedRecord<byte[]> before = get(key, timeMs);
        return put(key, null, timeMs) == PUT_RETURN_CODE_NOT_PUT ? null : before;
    }

    @Override
    public @Nullable VersionedRecord<byte[]> get(Bytes key) {
        return get(key, Long.MAX_VALUE);
    }

    @Override
    public @Nullable VersionedRecord<byte[]> get(Bytes key, long asOfMs) {
        synchronized (position) {
            Version version = asOfMs < segments.horizonMs() ? latest(key) : versionAt(key, asOfMs);
            return version.startsBy(asOfMs) ? version.toRecord() : null;
        }
    }

    @Override
    @SuppressWarnings("unchecked")
    public <R> QueryResult<R> query(Query<R> query, PositionBound bound, QueryConfig config) {
        if (!(query instanceof MultiVersionedKeyQuery<?, ?> span)) {
            return super.query(query, bound, config);
        }
        // Kafka's handler casts to its own store. A query for the latest version checks the bound and supplies the
        // position.
        synchronized (position) {
            QueryResult<?> checked = super.query(VersionedKeyQuery.withKey(span.key()), bound, config);
            return (QueryResult<R>)
                    (checked.isFailure()
                            ? checked
                            : InternalQueryResultUtil.copyAndSubstituteDeserializedResult(checked, versions(span)));
        }
    }

    private VersionedRecordIterator<byte[]> versions(MultiVersionedKeyQuery<?, ?> query) {
        var key = (Bytes) query.key();
        long fromMs = query.fromTime().map(Instant::toEpochMilli).orElse(Long.MIN_VALUE);
        long toMs = query.toTime().map(Instant::toEpochMilli).orElse(Long.MAX_VALUE);
        List<Version> found =
                toMs < segments.horizonMs() ? new ArrayList<>() : historyAfter(key, fromMs, Integer.MAX_VALUE);
        found.add(latest(key));
        if (query.resultOrder() != ResultOrder.ASCENDING) {
            Collections.reverse(found);
        }
        Iterator<Version> versions =
                found.stream().filter(version -> version.startsBy(toMs)).iterator();
        return new VersionedRecordIterator<>() {
            @Override
            public boolean hasNext() {
                return versions.hasNext();
            }

            @Override
            public VersionedRecord<byte[]> next() {
                return versions.next().toRecord();
            }

            @Override
            public void close() {}
        };
    }

    private Version versionAt(Bytes key, long timeMs) {
        Version latest = latest(key);
        List<Version> older = latest.startsBy(timeMs) ? List.of() : historyAfter(key, timeMs, 1);
        return older.isEmpty() ? latest : older.get(0);
    }

    private Version latest(Bytes key) {
        byte[] row = SegmentLayout.rowKey(LATEST_SEGMENT, key.get());
        return new Version(row, Objects.requireNonNullElse(read(row), ABSENT), PUT_RETURN_CODE_VALID_TO_UNDEFINED);
    }

    /** Returns the versions that end after the time, oldest first. */
    private List<Version> historyAfter(Bytes key, long timeMs, int countMax) {
        var found = new ArrayList<Version>();
        if (timeMs == Long.MAX_VALUE) {
            return found;
        }
        for (long segment : segments.between(timeMs, Long.MAX_VALUE)) {
            try (Cursor rows = scan(
                    KeyRange.closed(historyKey(segment, key, timeMs + 1), historyKey(segment, key, Long.MAX_VALUE)),
                    true)) {
                for (ByteRow row = next(rows); row != null; row = next(rows)) {
                    found.add(Version.ofHistory(row));
                    if (found.size() == countMax) {
                        return found;
                    }
                }
            }
        }
        return found;
    }

    private static byte[] historyKey(long segment, Bytes key, long validToMs) {
        byte[] bytes = key.get();
        return SegmentLayout.rowKey(
                segment,
                ByteBuffer.allocate(Integer.BYTES + bytes.length + Long.BYTES)
                        .putInt(bytes.length)
                        .put(bytes)
                        .putLong(validToMs ^ Long.MIN_VALUE)
                        .array());
    }
}
