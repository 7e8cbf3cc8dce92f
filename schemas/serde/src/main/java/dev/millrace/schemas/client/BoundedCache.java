package dev.millrace.schemas.client;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** A cache that starts over when it is full. A hit takes no lock and allocates nothing. Any thread. */
public final class BoundedCache<K, V> {

    private static final int ENTRIES_MAX = 1_000;

    private final Map<K, V> entries = new ConcurrentHashMap<>();

    /** Returns the value of a key. Two threads may load the same key; no lock is held meanwhile. */
    public V get(K key, Function<K, V> load) {
        V known = entries.get(key);
        if (known != null) {
            return known;
        }
        V loaded = load.apply(key);
        if (entries.size() >= ENTRIES_MAX) {
            entries.clear();
        }
        known = entries.putIfAbsent(key, loaded);
        return known != null ? known : loaded;
    }
}
