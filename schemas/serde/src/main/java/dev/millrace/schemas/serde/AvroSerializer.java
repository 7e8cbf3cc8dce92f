package dev.millrace.schemas.serde;

import java.util.Map;
import org.apache.avro.generic.GenericContainer;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Writes generic records, generated classes and primitives in Confluent's wire format. Any thread, once it is configured.
 *
 * @param <T> a {@link GenericContainer}, or {@code Boolean}, {@code Integer}, {@code Long}, {@code Float}, {@code Double}, {@code
 *     CharSequence}, {@code byte[]} or {@code ByteBuffer}
 */
public final class AvroSerializer<T> implements Serializer<T> {

    private @Nullable RecordWriter writer;

    @Override
    public void configure(Map<String, ?> settings, boolean isKey) {
        writer = new RecordWriter(new SerdeConfig(settings), isKey);
    }

    @Override
    public byte @Nullable [] serialize(String topic, @Nullable T value) {
        return serialize(topic, null, value);
    }

    @Override
    public byte @Nullable [] serialize(String topic, @Nullable Headers headers, @Nullable T value) {
        if (writer == null) {
            throw AvroSerde.notConfigured();
        }
        return value == null ? null : writer.write(topic, headers, value);
    }
}
