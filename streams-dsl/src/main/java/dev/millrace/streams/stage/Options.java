package dev.millrace.streams.stage;

import dev.millrace.streams.kstream.Materialized;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Completes the options of an operator with those that it inherits. */
final class Options {

    private Options() {}

    static <T> @Nullable T or(@Nullable T given, @Nullable T inherited) {
        return given != null ? given : inherited;
    }

    static <K, V> Materialized<K, V> withSerdes(
            Materialized<K, V> given, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        return new Materialized<>(
                given.storeName(),
                or(given.keySerde(), keySerde),
                or(given.valueSerde(), valueSerde),
                given.logged(),
                given.topicConfig(),
                given.cached());
    }
}
