package dev.millrace.streams.process;

import dev.millrace.rows.json.SchemaHeader;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.relation.HeldOutput;
import dev.millrace.streams.plan.SerdeUse;
import dev.millrace.streams.record.RelationBatch;
import dev.millrace.streams.record.stored.InferredSerde;
import dev.millrace.streams.record.stored.WeightedRow;
import dev.millrace.streams.record.topic.RecordSerde;
import dev.millrace.streams.state.FixedTypes;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/** Writes records to a topic, or passes them through its {@link Bypass}. */
final class SinkOperator extends Operator {

    private final TaskContext task;
    private final String topic;
    private final HeldOutput.TopicWriter writer;
    private final SerdeUse.Pair serdes;
    private final Serializer<Object> keySerializer;
    private final Serializer<Object> valueSerializer;
    private final boolean addsHeaders;
    private final @Nullable Bypass bypass;

    /** The class of the last value that the reader could share. */
    private @Nullable Class<?> sharedClass;

    @SuppressWarnings("unchecked")
    SinkOperator(
            OperatorSetup setup, TaskContext task, String topic, SerdeUse.Pair serdes, HeldOutput.TopicWriter writer) {
        super(setup);
        this.writer = writer;
        this.task = task;
        this.topic = topic;
        this.serdes = serdes;
        this.keySerializer = (Serializer<Object>) serdes.key().serde().serializer();
        this.valueSerializer = (Serializer<Object>) serdes.value().serde().serializer();
        this.bypass = task.exchange.bypassOf(topic);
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
        Bypass open = bypass != null && bypass.isOpen() && task.hasRecord() ? bypass : null;
        boolean shared = open != null && isReadAsItIs(value);
        byte[] valueBytes;
        try {
            valueBytes = shared ? null : serialize(valueSerializer, headers, value);
        } catch (RuntimeException e) {
            task.serializationFailed(serdes.value(), value, e);
            return;
        }
        headers = task.withSourceTime(headers, topic, timestampMs);
        if (open == null) {
            writer.write(keyBytes, valueBytes, timestampMs, headers);
            return;
        }
        var record =
                new LocalRecord(open.partitionOf(keyBytes), keyBytes, valueBytes, timestampMs, headers, task.record());
        if (shared) {
            record.share(value, valueSerializer);
        }
        if (serdes.key().serde() instanceof InferredSerde && (key instanceof Long || key instanceof String)) {
            record.sharedKey = key;
        }
        open.pass(record);
    }

    @Override
    public boolean processBatch(RelationBatch batch) {
        return bypass != null && bypass.pass(batch);
    }

    /** Returns whether a reader can't tell a value from its copy. The program's own serde may change it. */
    private boolean isReadAsItIs(@Nullable Object value) {
        if (value != null
                && value.getClass() != sharedClass
                && (value instanceof WeightedRow
                        || (serdes.value().serde() instanceof InferredSerde && FixedTypes.include(value)))) {
            sharedClass = value.getClass();
        }
        return value != null && value.getClass() == sharedClass;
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
