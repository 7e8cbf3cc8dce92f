package dev.millrace.streams.kafka.node;

import dev.millrace.streams.kstream.Window;
import dev.millrace.streams.state.KeyValueReader;
import dev.millrace.streams.state.StoreReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.QueryableStoreType;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.apache.kafka.streams.state.ReadOnlyKeyValueStore;
import org.apache.kafka.streams.state.ReadOnlySessionStore;
import org.apache.kafka.streams.state.ReadOnlyWindowStore;
import org.apache.kafka.streams.state.internals.GlobalStateStoreProvider;

/** Reads the stores of Kafka Streams as an interactive query does. */
final class KafkaStoreReaders {

    private static final QueryableStoreType<ReadOnlyKeyValueStore<Object, Object>> KEY_VALUE =
            QueryableStoreTypes.keyValueStore();
    private static final QueryableStoreType<ReadOnlyWindowStore<Object, Object>> WINDOW =
            QueryableStoreTypes.windowStore();
    private static final QueryableStoreType<ReadOnlySessionStore<Object, Object>> SESSION =
            QueryableStoreTypes.sessionStore();
    private static final Instant END_OF_TIME = Instant.ofEpochMilli(Long.MAX_VALUE);

    private KafkaStoreReaders() {}

    /** Returns a reader for a key-value, window or session store; none for another kind. */
    static Optional<StoreReader> of(StateStore store, boolean global) {
        if (KEY_VALUE.accepts(store)) {
            return Optional.of(new KeyValueReader(
                    store.name(),
                    global,
                    keysMax -> keys(view(store, KEY_VALUE).all(), keysMax, key -> key),
                    key -> view(store, KEY_VALUE).get(key)));
        }
        if (WINDOW.accepts(store)) {
            return Optional.of(new WindowedReader(
                    store.name(),
                    StoreReader.Kind.WINDOW,
                    global,
                    () -> view(store, WINDOW).all(),
                    key -> view(store, WINDOW).backwardFetch(key, key, Instant.EPOCH, END_OF_TIME)));
        }
        if (SESSION.accepts(store)) {
            return Optional.of(new WindowedReader(
                    store.name(),
                    StoreReader.Kind.SESSION,
                    global,
                    () -> view(store, SESSION).fetch(null, null),
                    key -> view(store, SESSION).backwardFetch(key)));
        }
        return Optional.empty();
    }

    /** Despite its name, Kafka's provider adapts any store to the queried type. */
    private static <S> S view(StateStore store, QueryableStoreType<S> type) {
        return new GlobalStateStoreProvider(Map.of(store.name(), store))
                .stores(store.name(), type)
                .get(0);
    }

    private static <K> List<Object> keys(KeyValueIterator<K, Object> rows, int keysMax, Function<K, Object> plain) {
        try (rows) {
            var keys = new ArrayList<>();
            while (keys.size() < keysMax && rows.hasNext()) {
                keys.add(plain.apply(rows.next().key));
            }
            return keys;
        }
    }

    /** @param ofKey returns the windows of a key, the latest first */
    private record WindowedReader(
            String name,
            Kind kind,
            boolean isGlobal,
            Supplier<KeyValueIterator<Windowed<Object>, Object>> all,
            Function<Object, KeyValueIterator<Windowed<Object>, Object>> ofKey)
            implements StoreReader {

        @Override
        public List<Object> someKeys(int keysMax) {
            return keys(all.get(), keysMax, Windowed::key);
        }

        @Override
        public Rows read(Object key, int rowsMax) {
            try (var stored = ofKey.apply(key)) {
                var rows = new ArrayList<Row>();
                while (rows.size() < rowsMax && stored.hasNext()) {
                    var row = stored.next();
                    rows.add(new Row(
                            new Window(
                                    row.key.window().start(), row.key.window().end()),
                            row.value));
                }
                return new Rows(rows, !stored.hasNext());
            }
        }
    }
}
