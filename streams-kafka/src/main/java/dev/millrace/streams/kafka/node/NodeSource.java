package dev.millrace.streams.kafka.node;

import dev.millrace.streams.kafka.metrics.Latencies;
import dev.millrace.streams.kafka.metrics.Traffic;
import dev.millrace.streams.kafka.plan.KafkaInternals;
import dev.millrace.streams.process.TaskGraph;
import java.util.Objects;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.streams.TopologyConfig;
import org.apache.kafka.streams.errors.DeserializationExceptionHandler;
import org.apache.kafka.streams.processor.FailOnInvalidTimestamp;
import org.apache.kafka.streams.processor.TimestampExtractor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.processor.internals.ProcessorRecordContext;
import org.apache.kafka.streams.processor.internals.RecordDeserializer;
import org.apache.kafka.streams.processor.internals.SourceNode;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deserializes the records of one partition and passes them to their source node. */
final class NodeSource implements TaskGraph.Source {

    private static final Logger LOG = LoggerFactory.getLogger(NodeSource.class);

    private final SourceNode<Object, Object> node;
    private final NodeContext context;
    private final TimestampExtractor extractor;
    private final DeserializationExceptionHandler handler;
    private final Runnable afterRecord;
    private final Traffic traffic;
    private final Latencies latencies;

    private record Deserializers(Deserializer<?> keys, Deserializer<?> values) {}

    /** Null until the first record: the node takes the default serdes when it is initialized. */
    private @Nullable Deserializers deserializers;

    private @Nullable Object key;
    private @Nullable Object value;

    @SuppressWarnings("unchecked")
    NodeSource(
            SourceNode<?, ?> node,
            String topic,
            NodeContext context,
            TopologyConfig.TaskConfig config,
            Runnable afterRecord) {
        this.node = (SourceNode<Object, Object>) node;
        this.context = context;
        this.extractor = Objects.requireNonNullElse(node.timestampExtractor(), config.timestampExtractor);
        this.handler = config.deserializationExceptionHandler;
        this.afterRecord = afterRecord;
        this.traffic = context.activity.consumed(node.name(), topic);
        this.latencies = context.activity.latencies(node.name());
    }

    @Override
    public long prepare(ConsumerRecord<byte[], byte[]> record, long partitionTimeMs) {
        try {
            return deserialize(record) ? timestampOf(record, partitionTimeMs) : ConsumerRecord.NO_TIMESTAMP;
        } catch (Exception e) {
            throw NodeFailures.toEngine(e, context.taskId(), NodeFailures.place(record));
        }
    }

    private boolean deserialize(ConsumerRecord<byte[], byte[]> record) {
        if (deserializers == null) {
            deserializers =
                    new Deserializers((Deserializer<?>) KafkaInternals.field(node, "keyDeserializer"), (Deserializer<?>)
                            KafkaInternals.field(node, "valDeserializer"));
        }
        try {
            key = deserializers.keys().deserialize(record.topic(), record.headers(), record.key());
            value = deserializers.values().deserialize(record.topic(), record.headers(), record.value());
            return true;
        } catch (Exception e) {
            RecordDeserializer.handleDeserializationFailure(
                    handler, context, e, record, LOG, context.dropped, node.name());
            return false;
        }
    }

    private long timestampOf(ConsumerRecord<byte[], byte[]> raw, long partitionTimeMs) {
        if (raw.timestamp() >= 0 && extractor.getClass() == FailOnInvalidTimestamp.class) {
            return raw.timestamp();
        }
        long timestampMs = extractor.extract(
                new ConsumerRecord<>(
                        raw.topic(),
                        raw.partition(),
                        raw.offset(),
                        raw.timestamp(),
                        raw.timestampType(),
                        raw.serializedKeySize(),
                        raw.serializedValueSize(),
                        key,
                        value,
                        raw.headers(),
                        raw.leaderEpoch()),
                partitionTimeMs);
        if (timestampMs < 0) {
            LOG.warn("Record left out for its negative timestamp: {}", NodeFailures.place(raw));
            context.dropped.record();
        }
        return timestampMs;
    }

    @Override
    public void process(ConsumerRecord<byte[], byte[]> record, long timestampMs) {
        var input = new Record<>(key, value, timestampMs, record.headers());
        context.activity.onRecord();
        traffic.add(record.serializedKeySize(), record.serializedValueSize(), record.headers());
        latencies.add(context.currentSystemTimeMs() - timestampMs);
        context.streamTimeMs = Math.max(context.streamTimeMs, timestampMs);
        context.lateness.record((double) (context.streamTimeMs - timestampMs), context.currentSystemTimeMs());
        context.setRecordContext(new ProcessorRecordContext(
                timestampMs,
                record.offset(),
                record.partition(),
                record.topic(),
                input.headers(),
                record.key(),
                record.value()));
        context.setCurrentNode(node);
        try {
            node.process(input);
        } catch (Exception e) {
            throw NodeFailures.toEngine(e, context.taskId(), NodeFailures.place(record));
        } finally {
            context.setCurrentNode(null);
        }
        afterRecord.run();
    }
}
