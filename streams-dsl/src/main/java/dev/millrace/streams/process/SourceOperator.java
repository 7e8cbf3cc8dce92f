package dev.millrace.streams.process;

import dev.millrace.streams.kstream.TimestampExtractor;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.SerdeUse;
import dev.millrace.streams.plan.relation.RowTimes;
import dev.millrace.streams.record.RelationBatch;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Deserializer;

/** Reads the records of a topic. */
final class SourceOperator extends Operator {

    final SerdeUse.Pair serdes;
    final Deserializer<Object> keyDeserializer;
    final Deserializer<Object> valueDeserializer;
    final TimestampExtractor timestampExtractor;

    @SuppressWarnings("unchecked")
    SourceOperator(OperatorSetup setup, SerdeUse.Pair serdes, TimestampExtractor extractor) {
        super(setup);
        this.serdes = serdes;
        this.keyDeserializer = (Deserializer<Object>) serdes.key().serde().deserializer();
        this.valueDeserializer = (Deserializer<Object>) serdes.value().serde().deserializer();
        this.timestampExtractor = extractor;
    }

    String name() {
        return name;
    }

    /** Returns the event time. The record is copied only for extractors that need more than its timestamp. */
    @SuppressWarnings("ReferenceEquality")
    long timestampOf(ConsumerRecord<byte[], byte[]> raw, Object key, Object value, long partitionTimeMs) {
        if (timestampExtractor == TimestampExtractor.RECORD_TIME) {
            return raw.timestamp();
        } else if (timestampExtractor == RowTimes.WRITE_TIME) {
            return Math.max(0, raw.timestamp());
        }
        var record = new ConsumerRecord<>(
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
                raw.leaderEpoch());
        return timestampExtractor.extract(record, partitionTimeMs);
    }

    @Override
    public void process(Object key, Object value, long timestampMs) {
        forward(key, value, timestampMs);
    }

    @Override
    public boolean processBatch(RelationBatch batch) {
        return forwardBatch(batch);
    }
}
