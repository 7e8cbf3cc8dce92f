package dev.millrace.connect.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;

/**
 * Finds the payload of an envelope, and the plan of its schema. A schema is known by the text on its side of the payload. That is
 * usually a prefix, and no prefix starts with another, so a record can match only its predecessor in byte order. Thread-safe.
 */
final class Envelopes {

    static final int BYTES_MAX = 4 << 20;

    private static final String SCHEMA = "schema";
    private static final String PAYLOAD = "payload";

    record Payload(@Nullable Plan plan, int start, int end) {}

    private record Span(int start, int end) {}

    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Known(byte[] text, @Nullable Plan plan) {

        boolean isAround(byte[] record) {
            return record.length > text.length
                    && record[0] == '{'
                    && record[record.length - 1] == '}'
                    && Arrays.equals(text, 0, text.length, record, 0, text.length);
        }
    }

    private final SchemaReader reader;
    private final Place place;
    private final int schemasMax;
    private final NavigableMap<byte[], Known> byText = new TreeMap<>(Arrays::compare);
    private long bytes;
    private volatile @Nullable Known last;

    Envelopes(SchemaReader reader, Place place, int schemasMax) {
        this.reader = reader;
        this.place = place;
        this.schemasMax = schemasMax;
    }

    /** After a known prefix, takes all up to the last brace as the payload. The record is valid if that is one JSON value. */
    Payload open(byte[] record) throws IOException {
        Known known = last;
        if (known == null || !known.isAround(record)) {
            known = floor(record);
            if (known == null || !known.isAround(record)) {
                return parse(record);
            }
            last = known;
        }
        return new Payload(known.plan, known.text.length, record.length - 1);
    }

    /** Checks the syntax of the whole record. */
    Payload parse(byte[] record) throws IOException {
        Map<String, Span> parts = new HashMap<>();
        try (JsonParser json = JsonText.parser(JsonText.RECORDS, record, 0, record.length)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                throw noEnvelope();
            }
            for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                if (!(name.equals(SCHEMA) || name.equals(PAYLOAD)) || parts.put(name, skipValue(json)) != null) {
                    throw noEnvelope();
                }
            }
            Span schema = parts.get(SCHEMA);
            Span payload = parts.get(PAYLOAD);
            if (schema == null || payload == null) {
                throw noEnvelope();
            }
            place.requireEnd(json);
            return new Payload(plan(record, schema, payload), payload.start, payload.end);
        }
    }

    private static Span skipValue(JsonParser json) throws IOException {
        json.nextToken();
        int start = (int) json.currentTokenLocation().getByteOffset();
        json.skipChildren().finishToken();
        return new Span(start, (int) json.currentLocation().getByteOffset());
    }

    private @Nullable Plan plan(byte[] record, Span schema, Span payload) throws IOException {
        int colon = payload.start - 1;
        while (record[colon] != ':') {
            colon--;
        }
        byte[] text = schema.start < payload.start
                ? Arrays.copyOf(record, colon + 1)
                : Arrays.copyOfRange(record, payload.end, record.length);
        Known known = floor(text);
        if (known == null || !Arrays.equals(known.text, text)) {
            known = new Known(text, reader.plan(Arrays.copyOfRange(record, schema.start, schema.end)));
            add(known);
        }
        return known.plan;
    }

    private synchronized @Nullable Known floor(byte[] text) {
        Map.Entry<byte[], Known> entry = byText.floorEntry(text);
        return entry == null ? null : entry.getValue();
    }

    /** A full cache starts again. */
    private synchronized void add(Known known) {
        if (byText.size() >= schemasMax || bytes + known.text.length > BYTES_MAX) {
            byText.clear();
            bytes = 0;
        }
        if (byText.put(known.text, known) == null) {
            bytes += known.text.length;
        }
    }

    /** The message begins as Kafka's, which users search for. */
    private DataException noEnvelope() {
        return new DataException("JsonConverter with schemas.enable requires \"schema\" and \"payload\" fields and"
                + " may not contain additional fields. For plain JSON, set "
                + place.part() + ".converter.schemas.enable=false");
    }
}
