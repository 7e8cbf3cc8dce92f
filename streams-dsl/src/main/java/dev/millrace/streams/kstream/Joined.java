package dev.millrace.streams.kstream;

import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Options for joining a stream with a table. They apply to the stream's repartition topic, if it needs one. */
public record Joined<K, V>(
        @Nullable String name,
        @Nullable Serde<K> keySerde,
        @Nullable Serde<V> valueSerde) {

    public Joined {
        TopologyNames.check(name);
    }

    public static <K, V> Joined<K, V> keySerde(@Nullable Serde<K> keySerde) {
        return with(keySerde, null);
    }

    public static <K, V> Joined<K, V> valueSerde(@Nullable Serde<V> valueSerde) {
        return with(null, valueSerde);
    }

    public static <K, V> Joined<K, V> as(String name) {
        return new Joined<>(name, null, null);
    }

    public static <K, V> Joined<K, V> with(@Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        return new Joined<>(null, keySerde, valueSerde);
    }

    /** Returns the same as {@link #with(Serde, Serde)}. The table has its own serde; the method exists for programs written for Kafka Streams. */
    public static <K, V> Joined<K, V> with(
            @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde, @Nullable Serde<?> tableSerde) {
        return with(keySerde, valueSerde);
    }

    public Joined<K, V> withName(String joinName) {
        return new Joined<>(joinName, keySerde, valueSerde);
    }

    public Joined<K, V> withKeySerde(Serde<K> serde) {
        return new Joined<>(name, serde, valueSerde);
    }

    public Joined<K, V> withValueSerde(Serde<V> serde) {
        return new Joined<>(name, keySerde, serde);
    }
}
