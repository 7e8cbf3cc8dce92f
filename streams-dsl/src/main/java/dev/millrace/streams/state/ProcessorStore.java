package dev.millrace.streams.state;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.state.table.ByteRow;
import dev.millrace.streams.state.table.ByteTable;
import dev.millrace.streams.state.table.Cursor;
import dev.millrace.streams.state.table.KeyRange;
import java.util.HashSet;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** Implements a processor's store as the rows of a table. The changelog has the bytes of Kafka Streams' key-value stores. */
public final class ProcessorStore implements KeyValueStore<Object, Object>, RestorableStore {

    private final String name;
    private final ByteTable table;
    private final ChangelogFormat format;
    private final ChangelogBuffer changelog;
    private final Set<Rows> openIterators = new HashSet<>();
    private long timestampMs;

    public ProcessorStore(StoreSetup setup) {
        this.name = setup.spec().name();
        this.table = PlainTableOwner.open(setup, "key-value");
        this.format = new ChangelogFormat(setup.serdes(), setup.topic(), false);
        this.changelog = new ChangelogBuffer(setup);
    }

    /** Sets the timestamp of the changelog's records. */
    public void setTimestampMs(long currentMs) {
        timestampMs = currentMs;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public @Nullable Object get(Object key) {
        byte[] value = table.get(keyBytes(key));
        return value == null ? null : format.readValue(value);
    }

    @Override
    public void put(Object key, @Nullable Object value) {
        byte[] keyBytes = keyBytes(key);
        byte[] serialized = value == null ? null : format.valueBytes(value);
        byte[] valueBytes = serialized == null ? null : serialized.clone();
        table.put(keyBytes, valueBytes);
        changelog.append(keyBytes, valueBytes, timestampMs, false);
    }

    @Override
    public KeyValueIterator<Object, Object> range(@Nullable Object from, @Nullable Object to) {
        return iterate(from, to, true);
    }

    @Override
    public KeyValueIterator<Object, Object> reverseRange(@Nullable Object from, @Nullable Object to) {
        return iterate(from, to, false);
    }

    @Override
    public long approximateNumEntries() {
        return table.estimatedRows();
    }

    @Override
    public void restore(List<ConsumerRecord<byte[], byte[]>> records) {
        records.forEach(record -> table.restore(record.key(), record.value()));
    }

    /** Implements {@link StoreReader#someKeys}. */
    public List<Object> someKeys(int keysMax) {
        return table.firstKeys(KeyRange.ALL, keysMax).stream()
                .map(format::readKey)
                .toList();
    }

    /** Sends the combined changes to the changelog. */
    public void flush() {
        changelog.flush();
    }

    /** Closes the iterators that the program has left open, since each holds a snapshot of the table. */
    public void closeIterators() {
        if (!openIterators.isEmpty()) {
            List.copyOf(openIterators).forEach(Rows::close);
        }
    }

    private Rows iterate(@Nullable Object from, @Nullable Object to, boolean forward) {
        KeyRange range = KeyRange.closed(from == null ? null : keyBytes(from), to == null ? null : keyBytes(to));
        var rows = new Rows(table.scan(range, forward));
        openIterators.add(rows);
        return rows;
    }

    private byte[] keyBytes(@Nullable Object key) {
        if (key == null) {
            throw new NullPointerException("Store '" + name + "' was given a null key: skip records without a key.");
        }
        return format.keyBytes(key).clone();
    }

    private final class Rows implements KeyValueIterator<Object, Object> {

        private final Cursor cursor;
        private @Nullable ByteRow next;
        private boolean closed;

        Rows(Cursor cursor) {
            this.cursor = cursor;
            this.next = cursor.next();
        }

        @Override
        public boolean hasNext() {
            if (closed) {
                throw new IllegalStateException("An iterator of store '" + name + "' is closed: open a new one.");
            }
            return next != null;
        }

        @Override
        public KeyValue<Object, Object> next() {
            ByteRow row = peek();
            next = cursor.next();
            return KeyValue.pair(format.readKey(row.key()), format.readValue(requireNonNull(row.value())));
        }

        @Override
        public Object peekNextKey() {
            return format.readKey(peek().key());
        }

        private ByteRow peek() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            return requireNonNull(next);
        }

        @Override
        public void close() {
            closed = true;
            openIterators.remove(this);
            cursor.close();
        }
    }
}
