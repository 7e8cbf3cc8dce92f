package dev.millrace.streams.kstream;

import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Options for grouping a stream. The name becomes part of the repartition topic's name, if one is needed. Unnamed groupings
 * are numbered, and the numbers change when operators are added before them: name each grouping of a topology that will
 * evolve.
 */
public record Grouped<K, V>(
        @Nullable String name,
        @Nullable Serde<K> keySerde,
        @Nullable Serde<V> valueSerde) {

    public Grouped {
        TopologyNames.check(name);
    }

    public static <K, V> Grouped<K, V> with(@Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        return new Grouped<>(null, keySerde, valueSerde);
    }

    public static <K, V> Grouped<K, V> with(
            @Nullable String name, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        return new Grouped<>(name, keySerde, valueSerde);
    }

    public static <K, V> Grouped<K, V> keySerde(@Nullable Serde<K> keySerde) {
        return with(keySerde, null);
    }

    public static <K, V> Grouped<K, V> valueSerde(@Nullable Serde<V> valueSerde) {
        return with(null, valueSerde);
    }

    public static <K, V> Grouped<K, V> as(String name) {
        return new Grouped<>(name, null, null);
    }

    public Grouped<K, V> withName(String groupName) {
        return new Grouped<>(groupName, keySerde, valueSerde);
    }

    public Grouped<K, V> withKeySerde(Serde<K> serde) {
        return new Grouped<>(name, serde, valueSerde);
    }

    public Grouped<K, V> withValueSerde(Serde<V> serde) {
        return new Grouped<>(name, keySerde, serde);
    }
}
