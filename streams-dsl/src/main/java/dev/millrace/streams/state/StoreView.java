package dev.millrace.streams.state;

import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.kstream.Window;
import dev.millrace.streams.kstream.Windowed;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A view of a store over all tasks of this instance. */
public final class StoreView {

    private StoreView() {}

    public static <K, V> ReadOnlyKeyValueStore<K, V> keyValue(List<TaskStore> parts) {
        return new ReadOnlyKeyValueStore<>() {
            @Override
            @SuppressWarnings("unchecked")
            public @Nullable V get(K key) {
                return (V) find(parts, key, StateEntry.NO_WINDOW);
            }

            @Override
            @SuppressWarnings("unchecked")
            public List<KeyValue<K, V>> all() {
                var all = new ArrayList<KeyValue<K, V>>();
                for (TaskStore part : parts) {
                    part.entries().forEachRemaining(entry -> {
                        Object value = part.value(entry);
                        if (value != null) {
                            all.add(KeyValue.pair((K) part.key(entry), (V) value));
                        }
                    });
                }
                return all;
            }
        };
    }

    /** Kept for programs built with the first version of the library. */
    public static <K, V> ReadOnlyWindowStore<K, V> windows(List<TaskStore> parts) {
        return new ReadOnlyWindowStore<>() {
            @Override
            @SuppressWarnings("unchecked")
            public @Nullable V fetch(K key, long windowStartMs) {
                return (V) find(parts, key, windowStartMs);
            }

            @Override
            @SuppressWarnings("unchecked")
            public List<KeyValue<Windowed<K>, V>> all() {
                var all = new ArrayList<KeyValue<Windowed<K>, V>>();
                for (TaskStore part : parts) {
                    TimeWindows windows = part.spec().windows();
                    long sizeMs = windows == null ? 0 : windows.sizeMs();
                    part.entries().forEachRemaining(entry -> {
                        Object value = part.value(entry);
                        if (value != null) {
                            var window = new Window(entry.windowStartMs, entry.windowStartMs + sizeMs);
                            all.add(KeyValue.pair(new Windowed<>((K) part.key(entry), window), (V) value));
                        }
                    });
                }
                return all;
            }
        };
    }

    private static @Nullable Object find(List<TaskStore> parts, Object key, long windowStartMs) {
        for (TaskStore part : parts) {
            StateEntry entry = part.find(key, windowStartMs);
            Object value = entry == null ? null : part.value(entry);
            if (value != null) {
                return value;
            }
        }
        return null;
    }
}
