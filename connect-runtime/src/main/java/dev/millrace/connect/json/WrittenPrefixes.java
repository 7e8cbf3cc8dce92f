package dev.millrace.connect.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.cache.Cache;
import org.apache.kafka.common.cache.LRUCache;
import org.apache.kafka.common.cache.SynchronizedCache;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.jspecify.annotations.Nullable;

/** Caches the prefix of each schema's envelopes: all bytes before the payload. Thread-safe. */
final class WrittenPrefixes {

    private static final byte[] START = "{\"schema\":".getBytes(UTF_8);
    private static final byte[] END = ",\"payload\":".getBytes(UTF_8);

    private final JsonFactory factory;
    private final SchemaWriter writer;
    private final Cache<@Nullable Schema, Prefix> cache;
    private volatile @Nullable Prefix last;

    /** Connectors may use a builder as a schema, or as a part of one, and change it between two records. */
    private record Builder(SchemaBuilder builder, List<?> state) {

        Builder(SchemaBuilder builder) {
            this(builder, stateOf(builder));
        }

        boolean hasChanged() {
            return !state.equals(stateOf(builder));
        }

        private static List<?> stateOf(SchemaBuilder builder) {
            Map<String, String> parameters = builder.parameters();
            return Arrays.asList(
                    builder.isOptional(),
                    builder.name(),
                    builder.version(),
                    builder.doc(),
                    builder.defaultValue(),
                    parameters == null ? null : parameters.toString(),
                    builder.type() == Schema.Type.STRUCT ? builder.fields().size() : 0);
        }
    }

    private static final class Prefix {
        private final @Nullable Schema schema;
        private final byte[] bytes;
        private final List<Builder> builders = new ArrayList<>();

        Prefix(@Nullable Schema schema, byte[] bytes) {
            this.schema = schema;
            this.bytes = bytes;
            findBuilders(schema);
        }

        private void findBuilders(@Nullable Schema part) {
            if (part == null) {
                return;
            }
            if (part instanceof SchemaBuilder builder) {
                builders.add(new Builder(builder));
            }
            switch (part.type()) {
                case ARRAY -> findBuilders(part.valueSchema());
                case MAP -> {
                    findBuilders(part.keySchema());
                    findBuilders(part.valueSchema());
                }
                case STRUCT -> part.fields().forEach(field -> findBuilders(field.schema()));
                default -> {}
            }
        }

        boolean isOutdated() {
            for (int i = 0; i < builders.size(); i++) {
                if (builders.get(i).hasChanged()) {
                    return true;
                }
            }
            return false;
        }
    }

    WrittenPrefixes(JsonFactory factory, SchemaWriter writer, int schemasMax) {
        this.factory = factory;
        this.writer = writer;
        this.cache = new SynchronizedCache<>(new LRUCache<>(schemasMax));
    }

    /** Returns a shared array, which the caller must not change. */
    @SuppressWarnings("ReferenceEquality") // Most records have the very schema of the record before.
    byte[] of(@Nullable Schema schema) throws IOException {
        Prefix before = last;
        Prefix prefix = before != null && before.schema == schema ? before : cache.get(schema);
        if (prefix == null || prefix.isOutdated()) {
            prefix = new Prefix(schema, write(schema));
            cache.put(schema, prefix);
        }
        if (prefix != before) {
            last = prefix;
        }
        return prefix.bytes;
    }

    private byte[] write(@Nullable Schema schema) throws IOException {
        var bytes = new ByteArrayOutputStream();
        bytes.writeBytes(START);
        try (JsonGenerator json = factory.createGenerator(bytes)) {
            writer.write(json, schema);
        }
        bytes.writeBytes(END);
        return bytes.toByteArray();
    }
}
