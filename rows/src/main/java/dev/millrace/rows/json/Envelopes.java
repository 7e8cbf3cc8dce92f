package dev.millrace.rows.json;

import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Finds the payload of Connect's envelope, and the plan of its schema. A schema is known by the text on its side of the payload,
 * which is usually a prefix.
 *
 * @param <P> an adapter's plan for a schema
 */
public final class Envelopes<P> {
    private static final String SCHEMA = "schema";
    private static final String PAYLOAD = "payload";

    /** The place of a payload in its record. */
    public record Payload<P>(P plan, int start, int end) {}

    private record Span(int start, int end) {}

    private final SchemaCache<P> schemas;

    public Envelopes(SchemaCache.Compiler<P> compiler, int schemasMax) {
        this.schemas = new SchemaCache<>(compiler, schemasMax);
    }

    /** Returns the bytes of an envelope before its payload. */
    public static byte[] prefix(String schema) {
        return ("{\"" + SCHEMA + "\":" + schema + ",\"" + PAYLOAD + "\":").getBytes(StandardCharsets.UTF_8);
    }

    /**
     * After a known prefix, takes all up to the last brace as the payload. The record is valid if that is one JSON value. Returns
     * null for any other record.
     */
    public @Nullable Payload<P> known(byte[] record) {
        if (record.length == 0 || record[0] != '{' || record[record.length - 1] != '}') {
            return null;
        }
        SchemaCache.Known<P> known = schemas.starting(record);
        P plan = known == null ? null : known.plan();
        return known == null || plan == null ? null : new Payload<>(plan, known.text().length, record.length - 1);
    }

    /**
     * Reads the value at the current token, and returns null if it is no envelope.
     *
     * @param json a parser of the whole record
     */
    public @Nullable Payload<P> parse(byte[] record, JsonParser json) throws IOException {
        if (!json.isExpectedStartObjectToken()) {
            json.skipChildren();
            return null;
        }
        Span schema = null;
        Span payload = null;
        int fields = 0;
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName(), fields++) {
            Span value = skipValue(json);
            schema = name.equals(SCHEMA) ? value : schema;
            payload = name.equals(PAYLOAD) ? value : payload;
        }
        if (fields != 2 || schema == null || payload == null) {
            return null;
        }
        P plan = schemas.of(textBeside(payload, schema, record), Arrays.copyOfRange(record, schema.start, schema.end))
                .plan();
        return plan == null ? null : new Payload<>(plan, payload.start, payload.end);
    }

    private static Span skipValue(JsonParser json) throws IOException {
        json.nextToken();
        int start = (int) json.currentTokenLocation().getByteOffset();
        json.skipChildren().finishToken();
        return new Span(start, (int) json.currentLocation().getByteOffset());
    }

    private static byte[] textBeside(Span payload, Span schema, byte[] record) {
        if (payload.start < schema.start) {
            return Arrays.copyOfRange(record, payload.end, record.length);
        }
        int colon = payload.start - 1;
        while (record[colon] != ':') {
            colon--;
        }
        return Arrays.copyOf(record, colon + 1);
    }
}
