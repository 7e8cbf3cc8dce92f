package dev.millrace.streams.serde;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes JSON with Jackson, in UTF-8 and without a schema. Null stays null. Unknown fields are ignored, so that a
 * producer may add fields. Thread-safe.
 */
public final class JsonSerde<T> implements Serde<T> {

    /** A mapper keeps the classes that it has seen. One for all would keep those of jobs that a worker has replaced. */
    private static final ClassValue<ObjectMapper> MAPPERS = new ClassValue<>() {
        @Override
        protected ObjectMapper computeValue(Class<?> type) {
            return JsonMapper.builder()
                    .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .build();
        }
    };

    private final ObjectReader reader;
    private final ObjectWriter writer;

    private JsonSerde(ObjectMapper mapper, JavaType type) {
        reader = mapper.readerFor(type);
        writer = mapper.writerFor(type);
    }

    public static <T> JsonSerde<T> of(Class<T> type) {
        return of(MAPPERS.get(type), type);
    }

    /** Returns a serde for a generic type: {@code JsonSerde.of(new TypeReference<List<String>>() {})}. */
    public static <T> JsonSerde<T> of(TypeReference<T> type) {
        ObjectMapper mapper = MAPPERS.get(type.getClass());
        return new JsonSerde<>(mapper, mapper.constructType(type));
    }

    /** Returns a serde with a mapper of the caller's. The mapper's current settings are copied. */
    public static <T> JsonSerde<T> of(ObjectMapper mapper, Class<T> type) {
        return new JsonSerde<>(mapper, mapper.constructType(type));
    }

    @Override
    public Serializer<T> serializer() {
        return this::write;
    }

    @Override
    public Deserializer<T> deserializer() {
        return this::read;
    }

    @SuppressWarnings("NullAway") // Serializers accept and return null, which kafka-clients does not annotate.
    private byte[] write(String topic, @Nullable T value) {
        if (value == null) {
            return null;
        }
        try {
            return writer.writeValueAsBytes(value);
        } catch (IOException e) {
            throw new SerializationException("Can't be written as JSON: " + e.getMessage(), e);
        }
    }

    @SuppressWarnings("NullAway") // As above.
    private T read(String topic, byte @Nullable [] bytes) {
        if (bytes == null) {
            return null;
        }
        try {
            return reader.readValue(bytes);
        } catch (IOException e) {
            throw new SerializationException("Not the expected JSON: " + e.getMessage(), e);
        }
    }
}
