package dev.millrace.schemas.serde;

import java.util.Map;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/**
 * Reads Confluent's wire format. Any thread, once it is configured.
 *
 * @param <T> {@code GenericRecord}; a generated class with {@code specific.avro.reader}; {@code String}, {@code byte[]} or a
 *     boxed primitive for such a schema
 */
public final class AvroDeserializer<T> implements Deserializer<T> {

    private @Nullable RecordReader reader;

    /** Configures the deserializer. It looks for generated classes in the calling thread's context class loader. */
    @Override
    public void configure(Map<String, ?> settings, boolean isKey) {
        reader = new RecordReader(new SerdeConfig(settings), isKey);
    }

    @Override
    public @Nullable T deserialize(String topic, byte @Nullable [] record) {
        return deserialize(topic, null, record);
    }

    @Override
    @SuppressWarnings("unchecked") // The record's schema decides the type.
    public @Nullable T deserialize(String topic, @Nullable Headers headers, byte @Nullable [] record) {
        if (reader == null) {
            throw AvroSerde.notConfigured();
        }
        return record == null ? null : (T) reader.read(topic, headers, record);
    }
}
