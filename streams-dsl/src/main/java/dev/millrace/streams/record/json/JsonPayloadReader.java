package dev.millrace.streams.record.json;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.rows.json.Envelopes;
import dev.millrace.rows.json.JsonDecoder;
import dev.millrace.rows.json.SchemaCache;
import dev.millrace.rows.json.SchemaHeader;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.SchemaChanges;
import dev.millrace.streams.record.UnfitValueException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads JSON as a Java type, with its schema in Connect's envelope, in a header, or nowhere. One thread only. */
public final class JsonPayloadReader {
    private static final int SCHEMAS_MAX = 64;
    private static final byte[] SCHEMA = "\"schema\"".getBytes(StandardCharsets.UTF_8);
    private static final byte[] PAYLOAD = "\"payload\"".getBytes(StandardCharsets.UTF_8);

    private final DeclaredType type;
    private final SchemaChanges changes;
    private final JsonDecoder plain;
    private final JsonDecoder document = new JsonReaders().of(ConnectSchema.NONE, DeclaredType.ANY);
    private final Envelopes<JsonDecoder> envelopes = new Envelopes<>(this::compile, SCHEMAS_MAX);
    private final SchemaCache<JsonDecoder> headerSchemas = new SchemaCache<>(this::compile, SCHEMAS_MAX);

    public JsonPayloadReader(DeclaredType type) {
        this(type, new SchemaChanges(() -> {}));
    }

    public JsonPayloadReader(DeclaredType type, SchemaChanges changes) {
        this.changes = changes;
        this.type = type;
        this.plain = new JsonReaders().of(ConnectSchema.NONE, type);
    }

    /** @throws NotJsonException if the bytes are not one JSON value */
    public @Nullable Object read(byte[] record) throws ValueException {
        Envelopes.Payload<?> payload = mayBeEnvelope(record) ? open(record) : null;
        return payload == null
                ? JsonText.read(record, 0, record.length, plain)
                : JsonText.read(record, payload.start(), payload.end(), noted((JsonDecoder) payload.plan()));
    }

    private JsonDecoder noted(JsonDecoder decoder) {
        changes.onRecord(decoder);
        return decoder;
    }

    /**
     * Returns the reader for JSON that is known to be no envelope.
     *
     * @param schema as the envelope would have it; may be empty
     */
    public Bare bare(Map<String, Object> schema) {
        JsonDecoder decoder = schema.isEmpty() ? plain : new JsonReaders().of(ConnectSchema.of(schema), type);
        return record -> JsonText.read(record, 0, record.length, noted(decoder));
    }

    @FunctionalInterface
    public interface Bare {
        @Nullable
        Object read(byte[] record) throws ValueException;
    }

    /** Reads plain JSON by the schema in its {@link SchemaHeader}. */
    public @Nullable Object read(byte[] record, byte[] header) throws ValueException {
        try {
            return JsonText.read(
                    record, 0, record.length, noted(Objects.requireNonNullElse(headerSchemas.ofHeader(header), plain)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Envelopes.@Nullable Payload<?> open(byte[] record) throws ValueException {
        Envelopes.Payload<?> known = envelopes.known(record);
        return known != null
                ? known
                : (Envelopes.Payload<?>) JsonText.read(record, 0, record.length, json -> envelopes.parse(record, json));
    }

    private @Nullable JsonDecoder compile(byte[] text) {
        try {
            Object schema = JsonText.read(text, 0, text.length, document);
            boolean isSchema = schema == null || (schema instanceof Map<?, ?> map && map.containsKey("type"));
            return isSchema ? new JsonReaders().of(ConnectSchema.of(schema), type) : null;
        } catch (ValueException e) {
            throw new UnfitValueException(e.in("schema"));
        }
    }

    private static boolean mayBeEnvelope(byte[] record) {
        int brace = afterBlanks(record, 0);
        if (brace == record.length || record[brace] != '{') {
            return false;
        }
        var name = new BinaryInput(record, afterBlanks(record, brace + 1));
        return name.skipIfNext(SCHEMA) || name.skipIfNext(PAYLOAD);
    }

    private static int afterBlanks(byte[] record, int start) {
        int index = start;
        while (index < record.length && record[index] >= 0 && record[index] <= ' ') {
            index++;
        }
        return index;
    }
}
