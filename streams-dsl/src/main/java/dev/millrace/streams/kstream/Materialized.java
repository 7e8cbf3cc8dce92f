package dev.millrace.streams.kstream;

import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Options for an aggregate's store. The name becomes that of the store and part of its changelog topic's name: name each
 * store of a topology that will evolve.
 *
 * <p>An aggregator may change the given aggregate and return it. The store keeps numbers, text, enums and records of them
 * as objects, and other values as serialized bytes.
 *
 * @param logged whether changes go to a changelog topic, from which the store is restored
 * @param topicConfig settings of the changelog topic, which override the defaults
 * @param cached whether updates of one key between two commits may go downstream as one
 */
public record Materialized<K, V>(
        @Nullable String storeName,
        @Nullable Serde<K> keySerde,
        @Nullable Serde<V> valueSerde,
        boolean logged,
        Map<String, String> topicConfig,
        boolean cached)
        implements StoreDeclaration {

    public Materialized {
        TopologyNames.check(storeName);
        topicConfig = Map.copyOf(topicConfig);
    }

    public static <K, V> Materialized<K, V> as(String storeName) {
        return new Materialized<>(storeName, null, null, true, Map.of(), true);
    }

    public static <K, V> Materialized<K, V> with(@Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        return new Materialized<>(null, keySerde, valueSerde, true, Map.of(), true);
    }

    public Materialized<K, V> withKeySerde(Serde<K> serde) {
        return new Materialized<>(storeName, serde, valueSerde, logged, topicConfig, cached);
    }

    public Materialized<K, V> withValueSerde(Serde<V> serde) {
        return new Materialized<>(storeName, keySerde, serde, logged, topicConfig, cached);
    }

    public Materialized<K, V> withLoggingEnabled(Map<String, String> changelogTopicConfig) {
        return new Materialized<>(storeName, keySerde, valueSerde, true, changelogTopicConfig, cached);
    }

    /** Disables the changelog: the state is only in {@code state.dir}, and does not follow a task that moves. */
    public Materialized<K, V> withLoggingDisabled() {
        return new Materialized<>(storeName, keySerde, valueSerde, false, Map.of(), cached);
    }

    public Materialized<K, V> withCachingEnabled() {
        return new Materialized<>(storeName, keySerde, valueSerde, logged, topicConfig, true);
    }

    /** Sends each update downstream and to the changelog. */
    public Materialized<K, V> withCachingDisabled() {
        return new Materialized<>(storeName, keySerde, valueSerde, logged, topicConfig, false);
    }
}
