package dev.millrace.streams.operator.relation;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.errors.RecordFailedException;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.relation.store.Member;
import dev.millrace.streams.operator.relation.store.RowBag;
import dev.millrace.streams.operator.relation.store.StoreEntry;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.record.UnfitValueException;
import dev.millrace.streams.record.stored.SortKeys;
import dev.millrace.streams.record.stored.StoredRows;
import dev.millrace.streams.state.table.ByteRow;
import dev.millrace.streams.state.table.Cursor;
import dev.millrace.streams.state.table.MergedCursor;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the row of a record key. An unreadable record removes the row, and waits for its own replacement.
 *
 * <p>Joins may look rows up by the table's key columns, which normally give the record key. A row for which they don't, as after a
 * transform of the key, is a stray. It is stored a second time, by the values of those columns.
 */
final class UpsertOperator extends IndexedOperator {

    // The parts of the store behind that of the unreadable records.
    private static final int STRAYS = 1;
    private static final int HAS_STRAYS = 2;

    /** The beginning of each record key, which {@link ReadOperator} makes of a list of values. */
    private static final byte[] RECORDS = Arrays.copyOf(SortKeys.asList(Bytes.EMPTY), 1);

    private final int width;

    /** Its keys begin with a deadline, unlike those of records. */
    private final @Nullable FailingRows unreadable;

    private final int @Nullable [] indexKeys;

    /** Null until the store is read. */
    private @Nullable Boolean hasStrays;

    /** While a change is sent: its record key, and the row before it. */
    private byte @Nullable [] changingKey;

    private @Nullable Object @Nullable [] changingRow;

    UpsertOperator(OperatorSetup setup, RelationStep.Upsert step) {
        super(setup, step);
        this.width = Objects.requireNonNullElse(step.width(), Integer.MAX_VALUE);
        this.indexKeys = step.indexKeys();
        this.unreadable = step.width() == null ? null : keepFailingRows(0, this::report);
    }

    @Override
    void onChange(@Nullable Object[] keyed, long weight, long timestampMs) {
        int last = keyed.length - 1;
        byte[] key = (byte[]) requireNonNull(keyed[last]);
        StoreEntry.Plain entry = store.entry(key, StoreEntry.Plain::new);
        @Nullable Object[] before = entry.row;
        @Nullable Object[] after = weight < 0 ? null : Arrays.copyOf(keyed, last);
        if (!Arrays.deepEquals(before, after) || (after != null && after.length > width)) {
            store.set(entry, after);
            changingKey = key;
            changingRow = before;
            replace(readable(key, before, -1), readable(key, after, 1), timestampMs);
            changingKey = null;
            keepIfStray(key, before, -1);
            keepIfStray(key, after, 1);
            onChangeSent();
        }
    }

    @Override
    boolean scan(byte[] key, int columns, Predicate<Member> visitor) {
        byte[] recordKey = SortKeys.asList(key);
        @Nullable
        Object[] row =
                Arrays.equals(recordKey, changingKey) ? changingRow : store.peek(recordKey, StoreEntry.Plain::new).row;
        boolean hasKey = row != null && row.length <= width && !(hasStrays() && isStray(recordKey, row));
        return (!hasKey || visitor.test(Member.detached(requireNonNull(row), 1)))
                && (!hasStrays() || strays(key).scan(visitor));
    }

    @Override
    Cursor keys(byte[] from) {
        Cursor records = store.scanEntries(RECORDS, from);
        Cursor regular = new Cursor() {
            @Override
            public @Nullable ByteRow next() {
                for (ByteRow record = records.next(); record != null; record = records.next()) {
                    @Nullable Object[] row = StoredRows.read(requireNonNull(record.value()), 0);
                    if (row.length <= width && !isStray(Member.concat(RECORDS, record.key()), row)) {
                        return new ByteRow(SortKeys.of(row, requireNonNull(indexKeys)), record.value());
                    }
                }
                return null;
            }

            @Override
            public void close() {
                records.close();
            }
        };
        return new MergedCursor(regular, store.scanEntries(store.key(STRAYS), from), true);
    }

    private void keepIfStray(byte[] key, @Nullable Object @Nullable [] row, long weight) {
        if (indexKeys != null && row != null && row.length <= width && isStray(key, row)) {
            if (!hasStrays()) {
                store.put(store.key(HAS_STRAYS), new byte[] {1}, context.wallClockMs());
                hasStrays = true;
            }
            strays(SortKeys.of(row, indexKeys)).add(Member.of(Bytes.EMPTY, row), weight);
        }
    }

    private boolean isStray(byte[] key, @Nullable Object[] row) {
        return !Arrays.equals(key, SortKeys.asList(SortKeys.of(row, requireNonNull(indexKeys))));
    }

    private boolean hasStrays() {
        if (hasStrays == null) {
            hasStrays = store.get(store.key(HAS_STRAYS)) != null;
        }
        return hasStrays;
    }

    private RowBag strays(byte[] key) {
        return store.bag(Member.concat(store.key(STRAYS), key));
    }

    /** Returns a row, or else counts its unreadable record and returns null. */
    private @Nullable Object @Nullable [] readable(byte[] key, @Nullable Object @Nullable [] row, long weight) {
        if (row == null || row.length <= width) {
            return row;
        }
        requireNonNull(unreadable).add(new Object[] {key, row[width]}, weight);
        return null;
    }

    private void report(@Nullable Object[] keyAndReason) {
        if (keyAndReason[1] instanceof List<?> columns) {
            throw lackOf(columns);
        }
        onBadRow(keyAndReason, new UnfitValueException((String) requireNonNull(keyAndReason[1])));
    }

    /** No policy may skip this: all rows of the table would leave the result. */
    private RecordFailedException lackOf(List<?> columns) {
        ConsumerRecord<byte[], byte[]> record = context.origin().record();
        return new RecordFailedException(
                (record == null ? "A table" : "Table " + record.topic()) + " has lost the columns " + columns
                        + ", which the query reads; restore them in its source, or change the query and apply the pipeline with --recompute",
                new LostColumnsException(columns));
    }
}
