package dev.millrace.connect.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.rows.json.Envelopes;
import dev.millrace.rows.json.JsonEncoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.apache.kafka.common.cache.Cache;
import org.apache.kafka.common.cache.LRUCache;
import org.apache.kafka.common.cache.SynchronizedCache;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.jspecify.annotations.Nullable;

/** Caches each schema's encoder, and the bytes that its records start with. Thread-safe. */
final class WrittenSchemas {

    /** A schema, prepared for writing. */
    static final class Prepared {

        final JsonEncoder encoder;

        /** All bytes before the payload; null without an envelope. */
        final byte @Nullable [] prefix;

        /** The schema as JSON; empty if records carry none. */
        final byte[] text;

        private final @Nullable SchemaMatch match;
        private final List<Snapshot> builders = new ArrayList<>();

        private Prepared(@Nullable Schema schema, ValueEncoders encoders, String text, boolean enveloped) {
            var parts = new IdentityHashMap<Schema, JsonEncoder>();
            this.encoder = encoders.of(schema, parts);
            this.match = schema == null ? null : new SchemaMatch(schema);
            this.prefix = enveloped ? Envelopes.prefix(text) : null;
            this.text = text.getBytes(UTF_8);
            for (Schema part : parts.keySet()) {
                if (part instanceof SchemaBuilder builder) {
                    builders.add(Snapshot.of(builder));
                }
            }
        }

        private boolean isCurrent() {
            for (int i = 0; i < builders.size(); i++) {
                if (!builders.get(i).isCurrent()) {
                    return false;
                }
            }
            return true;
        }
    }

    /** Connectors may use a builder as a schema, or as a part of one, and change it between two records. */
    private record Snapshot(
            SchemaBuilder builder, Schema state, @Nullable Map<String, String> parameters) {

        static Snapshot of(SchemaBuilder builder) {
            Map<String, String> parameters = builder.parameters(); // A built schema has only a view of them.
            return new Snapshot(builder, builder.build(), parameters == null ? null : new HashMap<>(parameters));
        }

        boolean isCurrent() {
            return state.isOptional() == builder.isOptional()
                    && Objects.equals(state.name(), builder.name())
                    && Objects.equals(state.version(), builder.version())
                    && Objects.equals(state.doc(), builder.doc())
                    && Objects.equals(state.defaultValue(), builder.defaultValue())
                    && Objects.equals(parameters, builder.parameters())
                    && (state.type() != Schema.Type.STRUCT
                            || state.fields().size() == builder.fields().size());
        }
    }

    private final ValueEncoders encoders;
    private final Function<@Nullable Schema, String> writer;
    private final boolean enveloped;
    private final Cache<Schema, Prepared> cache;
    private final Prepared schemaless;
    private volatile Prepared last;

    /** @param writer returns the schema as records carry it */
    WrittenSchemas(
            ValueEncoders encoders, Function<@Nullable Schema, String> writer, boolean enveloped, int schemasMax) {
        this.encoders = encoders;
        this.writer = writer;
        this.enveloped = enveloped;
        this.cache = new SynchronizedCache<>(new LRUCache<>(schemasMax));
        this.schemaless = prepare(null);
        this.last = schemaless;
    }

    Prepared of(@Nullable Schema schema) {
        if (schema == null) {
            return schemaless;
        }
        Prepared before = last;
        Prepared prepared = before.match != null && before.match.isFor(schema) ? before : cache.get(schema);
        if (prepared == null || !prepared.isCurrent()) {
            prepared = prepare(schema);
            cache.put(schema, prepared);
        }
        if (!prepared.equals(before)) {
            last = prepared;
        }
        return prepared;
    }

    private Prepared prepare(@Nullable Schema schema) {
        return new Prepared(schema, encoders, writer.apply(schema), enveloped);
    }
}
