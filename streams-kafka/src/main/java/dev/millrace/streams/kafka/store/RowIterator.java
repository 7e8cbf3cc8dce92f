package dev.millrace.streams.kafka.store;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.state.table.ByteRow;
import dev.millrace.streams.state.table.Cursor;
import java.util.Arrays;
import java.util.NoSuchElementException;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.jspecify.annotations.Nullable;

/** Presents a cursor as an iterator of Kafka Streams, with copies of keys and values. One thread at a time. */
final class RowIterator implements KeyValueIterator<Bytes, byte[]> {

    private final TableStore store;
    private final Cursor cursor;
    private final int prefixBytes;
    private @Nullable KeyValue<Bytes, byte[]> next;
    private boolean closed;

    /**
     * Creates an iterator.
     *
     * @param prefixBytes the number of bytes to cut from the start of each key
     */
    RowIterator(TableStore store, Cursor cursor, int prefixBytes) {
        this.store = store;
        this.cursor = cursor;
        this.prefixBytes = prefixBytes;
    }

    @Override
    public boolean hasNext() {
        if (closed || !store.isOpen()) {
            throw new InvalidStateStoreException(
                    "An iterator of store " + store.name() + " is closed: open a new one.");
        }
        ByteRow row = next == null ? store.next(cursor) : null;
        if (row != null) {
            next = KeyValue.pair(
                    Bytes.wrap(Arrays.copyOfRange(row.key(), prefixBytes, row.key().length)),
                    TableStore.copy(row.value()));
        }
        return next != null;
    }

    @Override
    public KeyValue<Bytes, byte[]> next() {
        KeyValue<Bytes, byte[]> row = peek();
        next = null;
        return row;
    }

    @Override
    public Bytes peekNextKey() {
        return peek().key;
    }

    private KeyValue<Bytes, byte[]> peek() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        return requireNonNull(next);
    }

    @Override
    public void close() {
        closed = true;
        cursor.close();
    }
}
