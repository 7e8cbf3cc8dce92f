package dev.millrace.streams.kstream;

import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Options for joining two streams. The serdes apply to the stores and to the repartition topics.
 *
 * @param name names the operator and its repartition topics
 * @param storeName begins the names of the stores and their changelog topics: set it in a topology that will evolve
 * @param topicConfig settings of the changelog topics, which override the defaults
 */
public record StreamJoined<K, V, VO>(
        @Nullable String name,
        @Nullable String storeName,
        @Nullable Serde<K> keySerde,
        @Nullable Serde<V> valueSerde,
        @Nullable Serde<VO> otherValueSerde,
        boolean logged,
        Map<String, String> topicConfig) {

    public StreamJoined {
        TopologyNames.check(name);
        TopologyNames.check(storeName);
        topicConfig = Map.copyOf(topicConfig);
    }

    public static <K, V, VO> StreamJoined<K, V, VO> as(String storeName) {
        return new StreamJoined<>(null, storeName, null, null, null, true, Map.of());
    }

    public static <K, V, VO> StreamJoined<K, V, VO> with(
            @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde, @Nullable Serde<VO> otherValueSerde) {
        return new StreamJoined<>(null, null, keySerde, valueSerde, otherValueSerde, true, Map.of());
    }

    public StreamJoined<K, V, VO> withName(String joinName) {
        return new StreamJoined<>(joinName, storeName, keySerde, valueSerde, otherValueSerde, logged, topicConfig);
    }

    public StreamJoined<K, V, VO> withStoreName(String prefix) {
        return new StreamJoined<>(name, prefix, keySerde, valueSerde, otherValueSerde, logged, topicConfig);
    }

    public StreamJoined<K, V, VO> withKeySerde(Serde<K> serde) {
        return new StreamJoined<>(name, storeName, serde, valueSerde, otherValueSerde, logged, topicConfig);
    }

    public StreamJoined<K, V, VO> withValueSerde(Serde<V> serde) {
        return new StreamJoined<>(name, storeName, keySerde, serde, otherValueSerde, logged, topicConfig);
    }

    public StreamJoined<K, V, VO> withOtherValueSerde(Serde<VO> serde) {
        return new StreamJoined<>(name, storeName, keySerde, valueSerde, serde, logged, topicConfig);
    }

    public StreamJoined<K, V, VO> withLoggingEnabled(Map<String, String> changelogTopicConfig) {
        return new StreamJoined<>(name, storeName, keySerde, valueSerde, otherValueSerde, true, changelogTopicConfig);
    }

    /** Disables the changelogs: the state is only in {@code state.dir}, and does not follow a task that moves. */
    public StreamJoined<K, V, VO> withLoggingDisabled() {
        return new StreamJoined<>(name, storeName, keySerde, valueSerde, otherValueSerde, false, Map.of());
    }
}
