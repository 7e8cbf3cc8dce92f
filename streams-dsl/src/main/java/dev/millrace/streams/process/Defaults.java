package dev.millrace.streams.process;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.kstream.TimestampExtractor;
import dev.millrace.streams.plan.CountSerde;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.WindowedKeys;
import dev.millrace.streams.record.stored.InferredSerde;
import dev.millrace.streams.record.stored.StoredClasses;
import dev.millrace.streams.record.topic.TopicFormat;
import dev.millrace.streams.record.topic.TypedSerde;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Serdes and timestamp extractor for operators that set none. */
public record Defaults(
        @Nullable Serde<?> keySerde,
        @Nullable Serde<?> valueSerde,
        TimestampExtractor timestampExtractor,
        StoredClasses classes,
        TopicFormat format) {

    public static final Defaults NONE = new Defaults(null, null, TimestampExtractor.RECORD_TIME);

    public Defaults(@Nullable Serde<?> keySerde, @Nullable Serde<?> valueSerde, TimestampExtractor timestampExtractor) {
        this(keySerde, valueSerde, timestampExtractor, StoredClasses.ofCaller(), TopicFormat.DEFAULT);
    }

    /** Returns the key serde of a store or repartition topic: its own, else the default one, else the inferred one. */
    Serde<?> keySerde(@Nullable Serde<?> own) {
        if (own instanceof WindowedKeys<?> windowed) {
            Serde<?> inner = orInferred(keySerde, true);
            return inner instanceof InferredSerde ? inner : windowed.around(inner);
        }
        return orInferred(own != null ? own : keySerde, true);
    }

    Serde<?> valueSerde(@Nullable Serde<?> own) {
        return orInferred(own != null ? own : valueSerde, false);
    }

    /** Returns the key or value serde of an input topic. */
    Serde<?> forInput(@Nullable Serde<?> own, boolean isKey, String operator) {
        Serde<?> serde = own != null ? own : isKey ? keySerde : valueSerde;
        if (serde == null) {
            String part = isKey ? "key" : "value";
            throw new TopologyException("Operator '" + operator + "' has no " + part
                    + " serde: read the topic as a class, as in "
                    + "stream(topic, Order.class), pass a serde with Consumed, or set default." + part + ".serde.");
        }
        return serde instanceof TypedSerde<?> typed ? format.serde(typed.type(), isKey) : serde;
    }

    /** Returns the key serde of an output topic: its own, else the default one, else that of the format. */
    Serde<?> outputKeySerde(Step.Sink sink) {
        Serde<?> serde = keySerde(sink.keySerde());
        return sink.keySerde() instanceof WindowedKeys<?> windowed && !(serde instanceof InferredSerde)
                ? WholeOrWindowedSerializer.serde(keySerde(null), windowed)
                : orFormat(serde, true);
    }

    /** As for the key. A count is in the format if its key is; a job with key serdes writes eight bytes, as Kafka Streams does. */
    @SuppressWarnings("ReferenceEquality")
    Serde<?> outputValueSerde(Step.Sink sink) {
        boolean countInFormat =
                sink.valueSerde() == CountSerde.INSTANCE && keySerde(sink.keySerde()) instanceof InferredSerde;
        return countInFormat ? format.serde(Object.class, false) : orFormat(valueSerde(sink.valueSerde()), false);
    }

    private Serde<?> orFormat(Serde<?> serde, boolean isKey) {
        return serde instanceof InferredSerde ? format.serde(Object.class, isKey) : serde;
    }

    private Serde<?> orInferred(@Nullable Serde<?> serde, boolean isKey) {
        return serde == null || serde instanceof InferredSerde ? new InferredSerde(classes, isKey) : serde;
    }
}
