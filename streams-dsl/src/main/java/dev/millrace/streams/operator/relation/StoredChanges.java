package dev.millrace.streams.operator.relation;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.operator.OperatorContext;
import dev.millrace.streams.record.stored.StoredRows;
import dev.millrace.streams.state.table.ByteRow;
import dev.millrace.streams.state.table.Cursor;
import dev.millrace.streams.state.table.KeyRange;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the changes of a result across the commits within a step. They are in the store of an operator upstream, under a deadline that never
 * comes, so a job needs no further topic for them. The bare prefix is a key too: it marks that there are changes, and spares a start the scan.
 */
final class StoredChanges {
    /** The heap that an uncommitted change takes besides its bytes. */
    private static final int CHANGE_BYTES = 150;

    /** A commit is due after this much is stored or sent. */
    private static final long COMMIT_BYTES = 16 << 20;

    /** Only a commit frees the heap of stored changes, and no commit can split the results of one record. */
    private static final long UNCOMMITTED_BYTES_MAX = 64 << 20;

    private final RowStore store;
    private final OperatorContext context;
    private final byte[] prefix;
    private final byte[] firstKey;
    private byte[] nextKey;
    private boolean isEmpty = true;
    private boolean mayHaveRemovals;
    private long uncommittedBytes;

    StoredChanges(RowStore store, String result, OperatorContext context) {
        this.store = store;
        this.context = context;
        this.prefix = store.key(Long.MAX_VALUE, 0, new Object[] {result}, new int[] {0});
        this.firstKey = Arrays.copyOf(prefix, prefix.length + 1);
        this.nextKey = firstKey;
    }

    void start() {
        isEmpty = store.get(prefix) == null;
        mayHaveRemovals = !isEmpty;
    }

    boolean isEmpty() {
        return isEmpty;
    }

    boolean needsCommit() {
        return uncommittedBytes >= COMMIT_BYTES;
    }

    boolean isFull() {
        return uncommittedBytes >= UNCOMMITTED_BYTES_MAX;
    }

    void onCommit() {
        uncommittedBytes = 0;
    }

    /** Combines a change with the stored one of its key. */
    void add(byte[] resultKey, ResultChange change) {
        byte[] key = Member.concat(prefix, resultKey);
        byte[] earlier = isEmpty ? null : store.get(key);
        ResultChange whole = earlier == null ? change : read(key, earlier).followedBy(change);
        if (!whole.isEmpty()) {
            put(key, StoredRows.toBytes(new Object[] {
                bytesOf(whole.before()), bytesOf(whole.after()), whole.timestampMs()
            }));
            setEmpty(false);
            mayHaveRemovals |= whole.isRemoval();
            nextKey = firstKey;
        } else if (earlier != null) {
            put(key, null);
        }
    }

    /** Removes the stored change of a key, and returns it combined with a later one. */
    ResultChange take(byte[] resultKey, ResultChange later) {
        byte[] key = Member.concat(prefix, resultKey);
        byte[] earlier = store.get(key);
        if (earlier == null) {
            return later;
        }
        put(key, null);
        return read(key, earlier).followedBy(later);
    }

    /** Sends and forgets changes until a commit is due, all removals first. */
    void sendSome(Consumer<ResultChange> receiver) {
        while (!isEmpty && !needsCommit() && sendFromNextKey(receiver)) {
            setEmpty(!mayHaveRemovals);
            mayHaveRemovals = false;
            nextKey = firstKey;
        }
    }

    /** Returns whether the pass has reached the last key. */
    private boolean sendFromNextKey(Consumer<ResultChange> receiver) {
        try (Cursor rows =
                store.scan(new KeyRange(nextKey, KeyRange.withPrefix(prefix).to()), true)) {
            for (ByteRow row = rows.next(); row != null; row = rows.next()) {
                if (needsCommit()) {
                    nextKey = row.key();
                    return false;
                }
                byte[] value = requireNonNull(row.value());
                uncommittedBytes += value.length;
                ResultChange change = read(row.key(), value);
                if (!mayHaveRemovals || change.isRemoval()) {
                    receiver.accept(change);
                    put(row.key(), null);
                }
            }
        }
        return true;
    }

    private void setEmpty(boolean empty) {
        if (empty != isEmpty) {
            isEmpty = empty;
            put(prefix, empty ? null : StoredRows.toBytes(new Object[0]));
        }
    }

    private void put(byte[] key, byte @Nullable [] value) {
        store.put(key, value, context.wallClockMs());
        uncommittedBytes += CHANGE_BYTES + key.length + (value == null ? 0 : value.length);
    }

    private ResultChange read(byte[] key, byte[] value) {
        @Nullable Object[] parts = StoredRows.read(value, 0);
        return new ResultChange(
                StoredRows.read(key, prefix.length), rowOf(parts[0]), rowOf(parts[1]), (Long) requireNonNull(parts[2]));
    }

    private static byte @Nullable [] bytesOf(@Nullable Object @Nullable [] row) {
        return row == null ? null : StoredRows.toBytes(row);
    }

    private static @Nullable Object @Nullable [] rowOf(@Nullable Object bytes) {
        return bytes == null ? null : StoredRows.read((byte[]) bytes, 0);
    }
}
