package dev.millrace.streams.testing;

import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.operator.window.WindowQueries;
import dev.millrace.streams.state.ReadOnlySessionStore;
import dev.millrace.streams.state.ReadOnlyWindowStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A view of the store of a windowed aggregate over all tasks. */
record WindowStoreView<K, V>(List<WindowQueries> parts)
        implements ReadOnlyWindowStore<K, V>, ReadOnlySessionStore<K, V> {

    @Override
    public @Nullable V fetch(K key, long windowStartMs) {
        return rows(key)
                .filter(row -> row.key.window().start() == windowStartMs)
                .map(row -> row.value)
                .findFirst()
                .orElse(null);
    }

    @Override
    public List<KeyValue<Windowed<K>, V>> fetch(K key) {
        return rows(key)
                .sorted(Comparator.comparingLong(row -> row.key.window().start()))
                .toList();
    }

    @Override
    public List<KeyValue<Windowed<K>, V>> all() {
        return rows(null).collect(Collectors.toCollection(ArrayList::new));
    }

    @SuppressWarnings("unchecked") // The test names the types of its store.
    private Stream<KeyValue<Windowed<K>, V>> rows(@Nullable K key) {
        return parts.stream().flatMap(part -> part.rows(key).stream()).map(row ->
                (KeyValue<Windowed<K>, V>) (KeyValue<?, ?>) row);
    }
}
