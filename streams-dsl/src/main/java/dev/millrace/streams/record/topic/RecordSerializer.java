package dev.millrace.streams.record.topic;

import dev.millrace.rows.json.SchemaHeader;
import dev.millrace.schemas.client.WireFormat;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.json.JsonPayloadWriter;
import dev.millrace.streams.record.mapping.RuntimeTypes;
import dev.millrace.streams.record.mapping.Shape;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/** Writes each key or value in the application's format, with the schema of its class. One thread only. */
final class RecordSerializer<T> implements Serializer<T> {

    private static final int ENCODERS_MAX = 1_000;

    /** Writes the values of one type to one topic. */
    @FunctionalInterface
    private interface Encoder {

        byte[] write(Object value, @Nullable Headers headers);
    }

    private record Use(String topic, DeclaredType type) {}

    private final TopicFormat format;
    private final Function<DeclaredType, Shape> shapes;
    private final boolean isKey;
    private final String schemaHeader;
    /** Headers that describe the bytes which were read, not those which are written. */
    private final List<String> staleHeaders;

    private final Map<Use, Encoder> encoders = new HashMap<>();
    private Use last = new Use("", DeclaredType.ANY);
    private @Nullable Encoder encoder;

    RecordSerializer(TopicFormat format, Function<DeclaredType, Shape> shapes, boolean isKey) {
        this.shapes = shapes;
        this.format = format;
        this.isKey = isKey;
        this.schemaHeader = SchemaHeader.name(isKey);
        this.staleHeaders = isKey
                // A job may have changed the key.
                ? List.of(schemaHeader, WireFormat.KEY_HEADER, TypedSerde.KEY_COLUMN)
                : List.of(schemaHeader, WireFormat.VALUE_HEADER);
    }

    @Override
    public byte @Nullable [] serialize(String topic, @Nullable T value) {
        return serialize(topic, null, value);
    }

    @Override
    public byte @Nullable [] serialize(String topic, @Nullable Headers headers, @Nullable T given) {
        if (headers != null) {
            for (String name : staleHeaders) {
                if (headers.lastHeader(name) != null) {
                    headers.remove(name);
                }
            }
        }
        Object value = Shape.unwrap(given);
        return value == null ? null : encoderFor(topic, value).write(value, headers);
    }

    private Encoder encoderFor(String topic, Object value) {
        if (encoder == null
                || value.getClass() != last.type.raw()
                || !last.type.arguments().isEmpty()
                || !topic.equals(last.topic)) {
            if (encoders.size() >= ENCODERS_MAX) {
                encoders.clear();
            }
            var use = new Use(topic, RuntimeTypes.completed(RuntimeTypes.of(value), last.type));
            encoder = encoders.computeIfAbsent(use, this::create);
            last = use;
        }
        return encoder;
    }

    private Encoder create(Use use) {
        if (isKey && format.writesAsText(use.type)) {
            return (value, headers) -> ((String) value).getBytes(StandardCharsets.UTF_8);
        }
        Shape shape = shapes.apply(use.type);
        if (format.format() == Format.AVRO) {
            Function<Object, byte[]> avro = format.avro().encoder(use.topic, shape, isKey);
            return (value, headers) -> avro.apply(value);
        }
        boolean enveloped = format.format() == Format.CONNECT_JSON;
        var json = new JsonPayloadWriter(shape, enveloped);
        return (value, headers) -> {
            byte[] bytes = json.write(value);
            if (!enveloped && headers != null) {
                headers.add(schemaHeader, json.header(bytes));
            }
            return bytes;
        };
    }
}
