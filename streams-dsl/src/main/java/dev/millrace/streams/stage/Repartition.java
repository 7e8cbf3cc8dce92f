package dev.millrace.streams.stage;

import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** The options of a repartition topic to be created. */
record Repartition(
        String prefix,
        @Nullable Serde<?> keySerde,
        @Nullable Serde<?> valueSerde,
        @Nullable Integer partitions) {

    Repartition withPrefix(String other) {
        return new Repartition(other, keySerde, valueSerde, partitions);
    }
}
