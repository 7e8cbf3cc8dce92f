package dev.millrace.streams.record.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.millrace.streams.record.BinaryInput;
import dev.millrace.streams.record.DeclaredType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads JSON as a Java type, with its schema in Connect's envelope, in a header, or nowhere. One thread only. */
public final class JsonDecoder {

    private static final int SCHEMAS_MAX = 64;
    private static final byte[] SCHEMA = "\"schema\"".getBytes(StandardCharsets.UTF_8);
    private static final byte[] PAYLOAD = "\"payload\"".getBytes(StandardCharsets.UTF_8);

    /** The bytes of an envelope before its payload. They repeat in each record. */
    private record Prefix(byte[] bytes, JsonReader reader) {

        boolean starts(byte[] record) {
            return record.length > bytes.length
                    && record[record.length - 1] == '}'
                    && Arrays.equals(bytes, 0, bytes.length, record, 0, bytes.length);
        }
    }

    private record Described(byte[] header, JsonReader reader) {

        boolean hasSchemaOf(byte[] other) {
            int start = SchemaHeader.CHECKSUM_CHARS;
            return Arrays.equals(header, start, header.length, other, start, other.length);
        }
    }

    private record Envelope(ConnectSchema schema, int payloadStart, int payloadEnd) {}

    private final DeclaredType type;
    private final JsonReader plain;
    private final JsonReader document = new JsonReaders().of(ConnectSchema.NONE, DeclaredType.ANY);
    private final Map<ConnectSchema, JsonReader> bySchema = new HashMap<>();
    /** The latest first. */
    private final List<Prefix> prefixes = new ArrayList<>();

    /** By the bytes of the schema in a header, the latest first. */
    private final List<Described> described = new ArrayList<>();

    public JsonDecoder(DeclaredType type) {
        this.type = type;
        this.plain = new JsonReaders().of(ConnectSchema.NONE, type);
    }

    /** @throws NotJsonException if the bytes are not one JSON value */
    public @Nullable Object read(byte[] record) {
        for (int index = 0; index < prefixes.size(); index++) {
            Prefix prefix = prefixes.get(index);
            if (prefix.starts(record)) {
                return JsonText.read(record, prefix.bytes.length, record.length - 1, prefix.reader);
            }
        }
        if (mayBeEnvelope(record) && JsonText.read(record, 0, record.length, this::open) instanceof Envelope envelope) {
            return JsonText.read(record, envelope.payloadStart, envelope.payloadEnd, readerFor(envelope, record));
        }
        return JsonText.read(record, 0, record.length, plain);
    }

    /** Reads plain JSON by the schema in its {@link SchemaHeader}. */
    public @Nullable Object read(byte[] record, byte[] header) {
        return JsonText.read(record, 0, record.length, readerFor(header));
    }

    private JsonReader readerFor(byte[] header) {
        for (int index = 0; index < described.size(); index++) {
            if (described.get(index).hasSchemaOf(header)) {
                return described.get(index).reader;
            }
        }
        if (described.size() >= SCHEMAS_MAX) {
            described.clear();
        }
        Object schema = JsonText.read(header, SchemaHeader.CHECKSUM_CHARS, header.length, document);
        JsonReader reader = new JsonReaders().of(ConnectSchema.of(schema), type);
        described.add(0, new Described(header, reader));
        return reader;
    }

    private JsonReader readerFor(Envelope envelope, byte[] record) {
        if (bySchema.size() >= SCHEMAS_MAX || prefixes.size() >= SCHEMAS_MAX) {
            bySchema.clear();
            prefixes.clear();
        }
        JsonReader reader = bySchema.computeIfAbsent(envelope.schema, schema -> new JsonReaders().of(schema, type));
        if (envelope.payloadEnd == record.length - 1) {
            prefixes.add(0, new Prefix(Arrays.copyOf(record, envelope.payloadStart), reader));
        }
        return reader;
    }

    /** Returns the envelope, or null for an object that has other fields than a schema and a payload. */
    private @Nullable Envelope open(JsonParser json) throws IOException {
        Object schema = "";
        int start = -1;
        int end = -1;
        int fields = 0;
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName(), fields++) {
            JsonToken token = json.nextToken();
            if (name.equals("schema")) {
                schema = document.read(json);
            } else if (name.equals("payload")) {
                start = (int) json.currentTokenLocation().getByteOffset();
                json.skipChildren().finishToken();
                end = (int) json.currentLocation().getByteOffset();
            } else if (token.isStructStart()) {
                json.skipChildren();
            }
        }
        boolean hasSchema = schema == null || (schema instanceof Map<?, ?> map && map.containsKey("type"));
        return fields == 2 && start >= 0 && hasSchema ? new Envelope(ConnectSchema.of(schema), start, end) : null;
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
