package dev.millrace.streams.state;

import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Window;
import dev.millrace.streams.kstream.Windowed;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A read-only view of a store with one value per key and session. */
public interface ReadOnlySessionStore<K, V> {

    /** Returns the sessions of a key with their values, earliest first. */
    List<KeyValue<Windowed<K>, V>> fetch(K key);

    /** Returns the value of the session with exactly these bounds, or null. */
    default @Nullable V fetchSession(K key, long startMs, long endMs) {
        var window = new Window(startMs, endMs);
        return fetch(key).stream()
                .filter(session -> session.key.window().equals(window))
                .map(session -> session.value)
                .findFirst()
                .orElse(null);
    }

    /** Returns all sessions with their values, in no guaranteed order. */
    List<KeyValue<Windowed<K>, V>> all();
}
