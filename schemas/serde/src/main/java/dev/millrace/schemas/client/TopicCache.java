package dev.millrace.schemas.client;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/** Caches a value for each topic and key, and starts over when it is full. A hit takes no lock and allocates nothing. Any thread. */
public final class TopicCache<K, V> {

    private static final int ENTRIES_MAX = 1_000;

    private final BiFunction<String, K, V> load;
    private final Map<String, Map<K, V>> topics = new ConcurrentHashMap<>();
    private int entries;

    /** Two threads may load the same key; no lock is held meanwhile. A failure is not cached. */
    public TopicCache(BiFunction<String, K, V> load) {
        this.load = load;
    }

    public V get(String topic, K key) {
        Map<K, V> ofTopic = topics.get(topic);
        V known = ofTopic == null ? null : ofTopic.get(key);
        return known != null ? known : add(topic, key, load.apply(topic, key));
    }

    private synchronized V add(String topic, K key, V loaded) {
        if (++entries > ENTRIES_MAX) {
            topics.clear();
            entries = 1;
        }
        V known = topics.computeIfAbsent(topic, unused -> new ConcurrentHashMap<>())
                .putIfAbsent(key, loaded);
        return known != null ? known : loaded;
    }
}
