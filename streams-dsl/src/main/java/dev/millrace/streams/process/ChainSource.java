package dev.millrace.streams.process;

import dev.millrace.rows.consumer.FetchedBlock;
import dev.millrace.streams.kstream.TimestampExtractor;
import dev.millrace.streams.operator.Origin;
import dev.millrace.streams.operator.TaskTime;
import dev.millrace.streams.plan.SerdeUse;
import dev.millrace.streams.plan.relation.RowTimes;
import dev.millrace.streams.record.BatchColumn;
import dev.millrace.streams.record.RelationBatch;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/** Deserializes the records of one partition for an {@link OperatorChain}. */
@SuppressWarnings("NullAway") // Keys and values may be null, and user functions receive them as they are.
final class ChainSource implements TaskGraph.Source {

    private final SourceOperator source;
    private final TaskContext context;
    private final boolean isRepartitioned;
    private @Nullable Object key;
    private @Nullable Object value;
    private long reachedMs;

    ChainSource(SourceOperator source, TaskContext context, boolean isRepartitioned) {
        this.isRepartitioned = isRepartitioned;
        this.source = source;
        this.context = context;
    }

    @Override
    public long prepare(ConsumerRecord<byte[], byte[]> record, long partitionTimeMs) {
        reachedMs = partitionTimeMs;
        SerdeUse serde = source.serdes.key();
        byte[] bytes = record.key();
        try {
            key = record instanceof LocalRecord local && local.sharedKey != null
                    ? local.sharedKey
                    : read(source.keyDeserializer, record, bytes);
            serde = source.serdes.value();
            value = record instanceof LocalRecord local ? local.sharedValue() : null;
            if (value == null) {
                bytes = record.value();
                value = read(source.valueDeserializer, record, bytes);
            }
        } catch (RuntimeException e) {
            context.deserializationFailed(record, serde, bytes, e);
            return InputQueue.NO_TIMESTAMP;
        }
        try {
            long timestampMs = source.timestampOf(record, key, value, partitionTimeMs);
            if (timestampMs < 0) {
                context.droppedInvalid();
            }
            return timestampMs;
        } catch (RuntimeException e) {
            context.extractionFailed(record, source.name(), key, value, e);
            return InputQueue.NO_TIMESTAMP;
        }
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public long peek(ConsumerRecord<byte[], byte[]> record, long partitionTimeMs) {
        if (source.timestampExtractor == TimestampExtractor.RECORD_TIME) {
            return record.timestamp();
        }
        try {
            return source.timestampOf(
                    record,
                    read(source.keyDeserializer, record, record.key()),
                    read(source.valueDeserializer, record, record.value()),
                    partitionTimeMs);
        } catch (RuntimeException handledWhenPrepared) {
            return InputQueue.NO_TIMESTAMP;
        }
    }

    private static @Nullable Object read(
            Deserializer<Object> deserializer, ConsumerRecord<?, ?> record, byte @Nullable [] bytes) {
        return bytes == null ? null : deserializer.deserialize(record.topic(), record.headers(), bytes);
    }

    @Override
    public void process(ConsumerRecord<byte[], byte[]> record, long timestampMs) {
        context.at(record, timestampMs, isRepartitioned ? timestampMs : reachedMs);
        Origin behind = isRepartitioned ? SourceTimes.read(record, timestampMs) : null;
        if (behind != null) {
            context.setOrigin(behind);
        }
        TaskTime time = context.time;
        if (time == null) {
            source.process(key, value, timestampMs);
            return;
        }
        time.streamTime().observe(timestampMs);
        source.process(key, value, timestampMs);
        time.onStreamTime().runDue(time.streamTime().timeMs());
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public @Nullable RelationBatch prepareAll(FetchedBlock run) {
        List<BatchColumn> columns = source.timestampExtractor == RowTimes.WRITE_TIME
                        && source.valueDeserializer instanceof RelationBatch.Reader reader
                ? reader.readAll(run)
                : null;
        if (columns == null) {
            return null;
        }
        long[] timestampsMs = new long[run.size()];
        for (int row = 0; row < timestampsMs.length; row++) {
            timestampsMs[row] = Math.max(0, run.timestamp(row));
        }
        return new RelationBatch(0, columns, timestampsMs);
    }

    @Override
    public boolean processAll(RelationBatch batch) {
        context.atBatch();
        return context.time == null && source.processBatch(batch);
    }
}
