package dev.millrace.streams.kstream;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Options for reading a topic. A null option is taken from the application's settings {@code default.key.serde}, {@code
 * default.value.serde} and {@code default.timestamp.extractor}.
 */
public record Consumed<K, V>(
        @Nullable Serde<K> keySerde,
        @Nullable Serde<V> valueSerde,
        @Nullable TimestampExtractor timestampExtractor,
        @Nullable String name) {

    public Consumed {
        TopologyNames.check(name);
    }

    public static <K, V> Consumed<K, V> with(@Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        return new Consumed<>(keySerde, valueSerde, null, null);
    }

    public static <K, V> Consumed<K, V> as(String name) {
        return new Consumed<>(null, null, null, name);
    }

    /** Takes the event time from the value. A tombstone keeps the record's timestamp. */
    @SuppressWarnings("unchecked") // The source's serde has read the value as V.
    public static <K, V> Consumed<K, V> eventTime(Function<? super V, Instant> time) {
        TimestampExtractor extractor = (record, partitionTimeMs) -> record.value() == null
                ? record.timestamp()
                : requireNonNull(time.apply((V) record.value()), "the event time is null")
                        .toEpochMilli();
        return new Consumed<>(null, null, extractor, null);
    }

    public Consumed<K, V> withKeySerde(Serde<K> serde) {
        return new Consumed<>(serde, valueSerde, timestampExtractor, name);
    }

    public Consumed<K, V> withValueSerde(Serde<V> serde) {
        return new Consumed<>(keySerde, serde, timestampExtractor, name);
    }

    public Consumed<K, V> withTimestampExtractor(TimestampExtractor extractor) {
        return new Consumed<>(keySerde, valueSerde, extractor, name);
    }

    public Consumed<K, V> withName(String operatorName) {
        return new Consumed<>(keySerde, valueSerde, timestampExtractor, operatorName);
    }
}
