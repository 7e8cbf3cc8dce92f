package dev.millrace.streams.process;

import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.SerdeUse;
import dev.millrace.streams.record.json.SchemaHeader;
import dev.millrace.streams.record.stored.InferredSerde;
import dev.millrace.streams.record.topic.RecordSerde;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/** Writes records to a topic. */
final class SinkOperator extends Operator {

    private final TaskContext task;
    private final String topic;
    private final SerdeUse.Pair serdes;
    private final Serializer<Object> keySerializer;
    private final Serializer<Object> valueSerializer;
    private final boolean addsHeaders;

    @SuppressWarnings("unchecked")
    SinkOperator(OperatorSetup setup, TaskContext task, String topic, SerdeUse.Pair serdes) {
        super(setup);
        this.task = task;
        this.topic = topic;
        this.serdes = serdes;
        this.keySerializer = (Serializer<Object>) serdes.key().serde().serializer();
        this.valueSerializer = (Serializer<Object>) serdes.value().serde().serializer();
        this.addsHeaders =
                serdes.key().serde() instanceof RecordSerde || serdes.value().serde() instanceof RecordSerde;
    }

    @Override
    public void process(Object key, Object value, long timestampMs) {
        // A serializer may have to replace a header that describes the bytes which were read.
        Headers read = task.headers();
        Headers headers = read != null ? new RecordHeaders(read) : addsHeaders ? new RecordHeaders() : null;
        if (read != null && headers != null) {
            dropSchema(headers, serdes.key(), true);
            dropSchema(headers, serdes.value(), false);
        }
        byte[] keyBytes;
        try {
            keyBytes = serialize(keySerializer, headers, key);
        } catch (RuntimeException e) {
            task.serializationFailed(serdes.key(), key, e);
            return;
        }
        byte[] valueBytes;
        try {
            valueBytes = serialize(valueSerializer, headers, value);
        } catch (RuntimeException e) {
            task.serializationFailed(serdes.value(), value, e);
            return;
        }
        task.write(topic, keyBytes, valueBytes, timestampMs, headers);
    }

    /** The stored form has its own types, and the schema of the JSON that was read may be larger than the record. */
    private static void dropSchema(Headers headers, SerdeUse use, boolean isKey) {
        if (use.serde() instanceof InferredSerde) {
            headers.remove(SchemaHeader.name(isKey));
        }
    }

    private byte[] serialize(Serializer<Object> serializer, @Nullable Headers headers, Object data) {
        return headers == null ? serializer.serialize(topic, data) : serializer.serialize(topic, headers, data);
    }
}
