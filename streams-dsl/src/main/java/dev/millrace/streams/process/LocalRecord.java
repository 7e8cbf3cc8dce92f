package dev.millrace.streams.process;

import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/** A record that has bypassed its repartition topic through the {@link LocalExchange}. Its offset is -1. */
final class LocalRecord extends ConsumerRecord<byte[], byte[]> {

    /** The record from a topic that this one was made of, in one step or several. */
    final ConsumerRecord<byte[], byte[]> input;

    /** The key as an object; null if the reader has to deserialize it. */
    @Nullable
    Object sharedKey;

    private @Nullable Object shared;
    private @Nullable Serializer<Object> serializer;

    /** Copies key and value, since a serializer may use its array again. */
    LocalRecord(
            TopicPartition partition,
            byte @Nullable [] key,
            byte @Nullable [] value,
            long timestampMs,
            @Nullable Headers headers,
            ConsumerRecord<byte[], byte[]> input) {
        super(
                partition.topic(),
                partition.partition(),
                -1,
                timestampMs,
                TimestampType.CREATE_TIME,
                key == null ? NULL_SIZE : key.length,
                value == null ? NULL_SIZE : value.length,
                key == null ? null : key.clone(),
                value == null ? null : value.clone(),
                headers == null ? new RecordHeaders() : headers,
                Optional.empty());
        this.input = input instanceof LocalRecord earlier ? earlier.input : input;
    }

    /** Gives a record without bytes its value as an object, which must be immutable. Only a dead letter needs the serializer. */
    void share(Object value, Serializer<Object> valueSerializer) {
        shared = value;
        serializer = valueSerializer;
    }

    /** Returns the value as an object, or null if the reader has to deserialize it. */
    @Nullable
    Object sharedValue() {
        return shared;
    }

    @Override
    public byte[] value() {
        return serializer == null ? super.value() : serializer.serialize(topic(), shared);
    }
}
