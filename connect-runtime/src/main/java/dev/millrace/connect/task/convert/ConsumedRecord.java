package dev.millrace.connect.task.convert;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** A sink record that keeps the consumed record through all transformations, for the dead letter queue. */
public final class ConsumedRecord extends SinkRecord {

    private final ConsumerRecord<byte[], byte[]> consumed;
    private final ConsumerRecord<byte[], byte[]> position;

    public ConsumedRecord(
            ConsumerRecord<byte[], byte[]> consumed,
            SchemaAndValue key,
            SchemaAndValue value,
            @Nullable Long timestamp,
            Iterable<Header> headers) {
        super(
                consumed.topic(),
                consumed.partition(),
                key.schema(),
                key.value(),
                value.schema(),
                value.value(),
                consumed.offset(),
                timestamp,
                consumed.timestampType(),
                headers);
        this.consumed = consumed;
        this.position = consumed;
    }

    /**
     * Creates a record.
     *
     * @param position the record that the consumer returned; differs from {@code consumed} in a replay
     */
    public ConsumedRecord(
            ConsumerRecord<byte[], byte[]> consumed, ConsumerRecord<byte[], byte[]> position, SinkRecord record) {
        super(
                record.topic(),
                record.kafkaPartition(),
                record.keySchema(),
                record.key(),
                record.valueSchema(),
                record.value(),
                record.kafkaOffset(),
                record.timestamp(),
                record.timestampType(),
                record.headers(),
                position.topic(),
                position.partition(),
                position.offset());
        this.position = position;
        this.consumed = consumed;
    }

    public ConsumerRecord<byte[], byte[]> consumed() {
        return consumed;
    }

    public ConsumerRecord<byte[], byte[]> position() {
        return position;
    }

    public TopicPartition readFrom() {
        return new TopicPartition(position.topic(), position.partition());
    }

    /** Returns the record without the consumed one. */
    public SinkRecord plain() {
        return new SinkRecord(
                topic(),
                kafkaPartition(),
                keySchema(),
                key(),
                valueSchema(),
                value(),
                kafkaOffset(),
                timestamp(),
                timestampType(),
                headers(),
                originalTopic(),
                originalKafkaPartition(),
                originalKafkaOffset());
    }

    @Override
    public SinkRecord newRecord(
            String topic,
            @Nullable Integer partition,
            @Nullable Schema keySchema,
            @Nullable Object key,
            @Nullable Schema valueSchema,
            @Nullable Object value,
            @Nullable Long timestamp,
            Iterable<Header> headers) {
        return new ConsumedRecord(
                consumed,
                position,
                new SinkRecord(
                        topic,
                        partition == null ? consumed.partition() : partition,
                        keySchema,
                        key,
                        valueSchema,
                        value,
                        kafkaOffset(),
                        timestamp,
                        timestampType(),
                        headers));
    }

    @Override
    public boolean equals(Object other) {
        return super.equals(other);
    }

    @Override
    public int hashCode() {
        return super.hashCode();
    }
}
