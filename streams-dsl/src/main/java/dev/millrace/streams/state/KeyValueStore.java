package dev.millrace.streams.state;

import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.processor.StateStore;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A processor's store of one value per key. It holds serialized keys and values, so changing an object has no effect until it is put again. Keys
 * must not be null, and are ordered by their unsigned bytes. The task's thread only.
 */
public interface KeyValueStore<K, V> extends StateStore {

    @Nullable
    V get(K key);

    /** Sets the value of a key. Null deletes it. */
    void put(K key, @Nullable V value);

    /** Sets the value of a key that has none. Returns the earlier value, or null. */
    default @Nullable V putIfAbsent(K key, @Nullable V value) {
        V present = get(key);
        if (present == null) {
            put(key, value);
        }
        return present;
    }

    default void putAll(List<KeyValue<K, V>> entries) {
        entries.forEach(entry -> put(entry.key, entry.value));
    }

    /** Deletes a key. Returns its value, or null. */
    default @Nullable V delete(K key) {
        V present = get(key);
        if (present != null) {
            put(key, null);
        }
        return present;
    }

    /** Reads the rows between two keys, both included. Null is no bound. */
    KeyValueIterator<K, V> range(@Nullable K from, @Nullable K to);

    /** Reads the same rows as {@link #range}, last first. */
    KeyValueIterator<K, V> reverseRange(@Nullable K from, @Nullable K to);

    default KeyValueIterator<K, V> all() {
        return range(null, null);
    }

    default KeyValueIterator<K, V> reverseAll() {
        return reverseRange(null, null);
    }

    long approximateNumEntries();
}
