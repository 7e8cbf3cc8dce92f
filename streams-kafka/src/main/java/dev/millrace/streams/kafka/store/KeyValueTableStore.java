package dev.millrace.streams.kafka.store;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.errors.DeliveryException;
import dev.millrace.streams.state.table.KeyRange;
import dev.millrace.streams.state.table.Tables;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.KeyValueStore;
import org.jspecify.annotations.Nullable;

/** A key-value store whose keys and values are the rows of its table. */
class KeyValueTableStore extends TableStore implements KeyValueStore<Bytes, byte[]> {

    KeyValueTableStore(String name, Tables tables) {
        super(name, tables);
    }

    @Override
    public String layout() {
        return "key-value";
    }

    /** Returns a new array with the value as the table keeps it. */
    byte[] stored(byte[] value) {
        return value.clone();
    }

    @Override
    void restore(Collection<ConsumerRecord<byte[], byte[]>> records) {
        records.forEach(
                record -> table().restore(record.key(), record.value() == null ? null : stored(record.value())));
    }

    @Override
    public byte @Nullable [] get(Bytes key) {
        return read(key.get().clone());
    }

    @Override
    public void put(Bytes key, byte @Nullable [] value) {
        write(key.get().clone(), value == null ? null : stored(value));
    }

    @Override
    public byte @Nullable [] putIfAbsent(Bytes key, byte @Nullable [] value) {
        byte[] present = get(key);
        if (present == null && value != null) {
            put(key, value);
        }
        return present;
    }

    @Override
    public void putAll(List<KeyValue<Bytes, byte[]>> entries) {
        // The wrapper logs the entries only if all were put.
        entries.forEach(entry -> requireNonNull(entry.key, "A key is null"));
        entries.forEach(entry -> put(entry.key, entry.value));
    }

    @Override
    public byte @Nullable [] delete(Bytes key) {
        byte[] before = get(key);
        put(key, null);
        return before;
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> range(@Nullable Bytes from, @Nullable Bytes to) {
        return iterate(between(from, to), true);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> reverseRange(@Nullable Bytes from, @Nullable Bytes to) {
        return iterate(between(from, to), false);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> all() {
        return iterate(KeyRange.ALL, true);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> reverseAll() {
        return iterate(KeyRange.ALL, false);
    }

    @Override
    public <S extends Serializer<P>, P> KeyValueIterator<Bytes, byte[]> prefixScan(P prefix, S serializer) {
        return iterate(KeyRange.withPrefix(serializer.serialize(null, prefix)), true);
    }

    @Override
    public long approximateNumEntries() {
        try {
            return table().estimatedRows();
        } catch (DeliveryException e) {
            throw lost(e);
        }
    }

    private KeyValueIterator<Bytes, byte[]> iterate(KeyRange range, boolean forward) {
        return new RowIterator(this, scan(range, forward), 0);
    }

    private static KeyRange between(@Nullable Bytes from, @Nullable Bytes to) {
        return KeyRange.closed(from == null ? null : from.get(), to == null ? null : to.get());
    }
}
