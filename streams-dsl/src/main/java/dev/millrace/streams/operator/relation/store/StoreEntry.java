package dev.millrace.streams.operator.relation.store;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.record.stored.StoredRows;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** The value of a key in a {@link RowStore}, as an object. An operator may keep it until the store's next flush. */
public abstract class StoreEntry {

    /** About the heap of a short row's array and boxed values. */
    private static final int ROW_BYTES = 80;

    // The fields belong to the store.
    byte[] key = Bytes.EMPTY;
    byte @Nullable [] written;
    int heapBytes;
    boolean inChangelog;
    boolean unlogged;
    boolean unwritten;
    boolean expired;

    /** Returns null if the key has no value. */
    public abstract byte @Nullable [] toBytes();

    /** Returns whether the key is likely to be used again, so that the object stays in memory after a flush. */
    public boolean recurs() {
        return false;
    }

    /** Returns an estimate of the heap that the entry's own objects take, beyond a few times its stored form. */
    public int objectBytes() {
        return ROW_BYTES;
    }

    /** An entry that is one row. */
    public static final class Plain extends StoreEntry {

        public @Nullable Object @Nullable [] row;

        public Plain(byte @Nullable [] stored) {
            row = stored == null ? null : StoredRows.read(stored, 0);
        }

        /** Returns a number of the row, or 0 without a row. */
        public long number(int column) {
            return row == null ? 0 : (Long) requireNonNull(row[column]);
        }

        @Override
        public byte @Nullable [] toBytes() {
            return row == null ? null : StoredRows.toBytes(row);
        }
    }
}
