package dev.millrace.streams.process;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.kstream.TimestampExtractor;
import dev.millrace.streams.record.stored.InferredSerde;
import dev.millrace.streams.record.stored.StoredClasses;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Serdes and timestamp extractor for operators that set none. */
public record Defaults(
        @Nullable Serde<?> keySerde,
        @Nullable Serde<?> valueSerde,
        TimestampExtractor timestampExtractor,
        StoredClasses classes) {

    public static final Defaults NONE = new Defaults(null, null, TimestampExtractor.RECORD_TIME);

    public Defaults(@Nullable Serde<?> keySerde, @Nullable Serde<?> valueSerde, TimestampExtractor timestampExtractor) {
        this(keySerde, valueSerde, timestampExtractor, StoredClasses.ofCaller());
    }

    /** Returns the key serde of a store or repartition topic: its own, else the default one, else the inferred one. */
    Serde<?> keySerde(@Nullable Serde<?> own) {
        return orInferred(own != null ? own : keySerde, true);
    }

    Serde<?> valueSerde(@Nullable Serde<?> own) {
        return orInferred(own != null ? own : valueSerde, false);
    }

    /** Returns the key or value serde of an external topic. */
    Serde<?> required(@Nullable Serde<?> own, boolean isKey, String operator) {
        Serde<?> serde = own != null ? own : isKey ? keySerde : valueSerde;
        if (serde == null) {
            String part = isKey ? "key" : "value";
            throw new TopologyException("Operator '" + operator + "' has no " + part + " serde: give it one "
                    + "(Consumed or Produced), or set default." + part + ".serde.");
        }
        return serde;
    }

    private Serde<?> orInferred(@Nullable Serde<?> serde, boolean isKey) {
        return serde == null || serde instanceof InferredSerde ? new InferredSerde(classes, isKey) : serde;
    }
}
