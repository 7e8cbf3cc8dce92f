package dev.millrace.streams.testing;

import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.state.KeyValueIterator;
import dev.millrace.streams.state.ProcessorStore;
import dev.millrace.streams.state.ReadOnlyKeyValueStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A view of a processor's store over all tasks. */
@SuppressWarnings("unchecked") // The test names the types of its store.
record ProcessorStoreView<K, V>(List<ProcessorStore> parts) implements ReadOnlyKeyValueStore<K, V> {

    @Override
    public @Nullable V get(K key) {
        return (V) parts.stream()
                .map(part -> part.get(key))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    @Override
    public List<KeyValue<K, V>> all() {
        var all = new ArrayList<KeyValue<K, V>>();
        for (ProcessorStore part : parts) {
            try (KeyValueIterator<Object, Object> rows = part.all()) {
                rows.forEachRemaining(row -> all.add((KeyValue<K, V>) row));
            }
        }
        return all;
    }
}
