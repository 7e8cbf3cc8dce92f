package dev.millrace.streams.operator.relation;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.operator.FirstLoad;
import dev.millrace.streams.operator.OperatorContext;
import dev.millrace.streams.operator.Stepping;
import dev.millrace.streams.operator.relation.store.RowStore;
import dev.millrace.streams.record.stored.SortKeys;
import dev.millrace.streams.record.stored.StoredRows;
import dev.millrace.streams.state.table.ByteRow;
import dev.millrace.streams.state.table.Cursor;
import dev.millrace.streams.state.table.KeyRange;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The keys for which an operator has stored a {@link FirstLoad}, but sent no result yet. At first these are all keys. They are then released in
 * their order, so the store needs only the lowest held key. Input may come at any time: a released key gets it as usual.
 */
final class HeldKeys {

    private final RowStore store;
    private final OperatorContext context;
    private final byte[] storedAt;

    /** The lowest held key; null if all are released. */
    private byte @Nullable [] from;

    /** Whether the operator has had no input yet. */
    private boolean isNew;

    /** @param name null for an operator that holds nothing */
    HeldKeys(RowStore store, @Nullable String name, OperatorContext context) {
        this.store = store;
        this.context = context;
        this.storedAt = name == null ? Bytes.EMPTY : store.guestKey(RowStore.Guest.HELD_KEYS, name);
        this.from = name == null ? null : Bytes.EMPTY;
    }

    void start() {
        if (from != null) {
            byte[] stored = store.get(storedAt);
            isNew = stored == null;
            from = stored == null ? from : (byte[]) StoredRows.read(stored, 0)[0];
        }
    }

    /** Returns whether the key in some columns of a changed row is held. */
    boolean holds(@Nullable Object[] row, int[] columns) {
        if (isNew) {
            save(context.stepping() == Stepping.NONE ? null : from);
        }
        return from != null && (from.length == 0 || holds(SortKeys.of(row, columns)));
    }

    boolean holds(byte[] key) {
        return from != null && Arrays.compareUnsigned(key, from) >= 0;
    }

    /**
     * Sends the results of held keys, if it is the operator's turn.
     *
     * @param keys returns the operator's keys from one on, in their order
     * @return false if the thread's time was up, so that the flush has to be continued. Otherwise the flush may end, and a commit may follow
     */
    boolean release(Function<byte[], Cursor> keys, Consumer<ByteRow> sender, BooleanSupplier timeIsUp) {
        FirstLoad load = context.firstLoad();
        if (from == null || !load.isTurn(context.stepping())) {
            return true;
        }
        if (isNew || !load.awaitsCommit()) {
            boolean isDone = isNew || sendSome(keys, sender, timeIsUp);
            save(isDone ? null : from);
        }
        if (from != null) {
            load.onPause();
        }
        return from == null || load.awaitsCommit();
    }

    /** Returns whether all keys are released. */
    private boolean sendSome(Function<byte[], Cursor> keys, Consumer<ByteRow> sender, BooleanSupplier timeIsUp) {
        FirstLoad load = context.firstLoad();
        try (Cursor held = keys.apply(requireNonNull(from))) {
            for (ByteRow next = held.next(); next != null; next = held.next()) {
                sender.accept(next);
                from = KeyRange.withPrefix(next.key()).to();
                load.onSent(context.wallClockMs(), context.memory().isFull());
                if (load.awaitsCommit() || timeIsUp.getAsBoolean()) {
                    return false;
                }
            }
        }
        return true;
    }

    private void save(byte @Nullable [] lowest) {
        from = lowest;
        isNew = false;
        store.put(storedAt, StoredRows.toBytes(new Object[] {lowest}), context.wallClockMs());
    }
}
