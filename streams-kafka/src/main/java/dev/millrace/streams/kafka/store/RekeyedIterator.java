package dev.millrace.streams.kafka.store;

import java.util.function.Function;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.state.KeyValueIterator;

/** Decodes the keys of an iterator over bytes. One thread at a time. */
class RekeyedIterator<K> implements KeyValueIterator<K, byte[]> {

    private final KeyValueIterator<Bytes, byte[]> rows;
    private final Function<Bytes, K> decode;

    RekeyedIterator(KeyValueIterator<Bytes, byte[]> rows, Function<Bytes, K> decode) {
        this.rows = rows;
        this.decode = decode;
    }

    @Override
    public boolean hasNext() {
        return rows.hasNext();
    }

    @Override
    public KeyValue<K, byte[]> next() {
        KeyValue<Bytes, byte[]> row = rows.next();
        return KeyValue.pair(decode.apply(row.key), row.value);
    }

    @Override
    public K peekNextKey() {
        return decode.apply(rows.peekNextKey());
    }

    @Override
    public void close() {
        rows.close();
    }
}
