package dev.millrace.streams.process;

import dev.millrace.streams.plan.SerdeUse;
import org.apache.kafka.common.serialization.Serializer;

/** Writes records to a topic. */
final class SinkProcessor extends Processor {

    private final String topic;
    private final SerdeUse.Pair serdes;
    private final Serializer<Object> keySerializer;
    private final Serializer<Object> valueSerializer;

    @SuppressWarnings("unchecked")
    SinkProcessor(String name, TaskContext context, String topic, SerdeUse.Pair serdes) {
        super(name, context);
        this.topic = topic;
        this.serdes = serdes;
        this.keySerializer = (Serializer<Object>) serdes.key().serde().serializer();
        this.valueSerializer = (Serializer<Object>) serdes.value().serde().serializer();
    }

    @Override
    void process(Object key, Object value, long timestampMs) {
        byte[] keyBytes;
        try {
            keyBytes = keySerializer.serialize(topic, key);
        } catch (RuntimeException e) {
            context.serializationFailed(serdes.key(), key, e);
            return;
        }
        byte[] valueBytes;
        try {
            valueBytes = valueSerializer.serialize(topic, value);
        } catch (RuntimeException e) {
            context.serializationFailed(serdes.value(), value, e);
            return;
        }
        context.write(topic, keyBytes, valueBytes, timestampMs);
    }
}
