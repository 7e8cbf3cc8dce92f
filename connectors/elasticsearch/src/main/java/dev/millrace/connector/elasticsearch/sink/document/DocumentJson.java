package dev.millrace.connector.elasticsearch.sink.document;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Date;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.jspecify.annotations.Nullable;

/**
 * Writes values of records as JSON. Dates, times and moments are ISO 8601 text, which Elasticsearch recognises as dates; decimals
 * are numbers; bytes are Base64. Stateless.
 */
@SuppressWarnings("JavaUtilDate") // Connect's logical types are java.util.Date by contract.
final class DocumentJson {

    /** The field for the event time in data streams. */
    static final String TIMESTAMP = "@timestamp";

    private static final JsonFactory JSON = new JsonFactory();

    /** Writes the contents of a document. */
    private interface Contents {
        void write(JsonGenerator json) throws IOException, DocumentException;
    }

    private final boolean compactsMaps;

    /** @param compactsMaps whether a map with keys other than text becomes an object, instead of a list of keys and values */
    DocumentJson(boolean compactsMaps) {
        this.compactsMaps = compactsMaps;
    }

    /**
     * Writes a value.
     *
     * @throws DocumentException for a number that JSON does not have
     */
    byte[] write(@Nullable Schema schema, Object value) throws DocumentException {
        return bytes(json -> write(json, schema, value));
    }

    /**
     * Writes a struct or map with this {@value #TIMESTAMP}.
     *
     * @throws DocumentException for a number that JSON does not have
     */
    byte[] write(Object fields, Object timestamp) throws DocumentException {
        return bytes(json -> {
            json.writeStartObject();
            json.writeFieldName(TIMESTAMP);
            write(json, null, timestamp);
            if (fields instanceof Struct struct) {
                for (Field field : struct.schema().fields()) {
                    writeField(json, field.name(), field.schema(), struct.get(field));
                }
            } else {
                for (Map.Entry<?, ?> entry : ((Map<?, ?>) fields).entrySet()) {
                    writeField(json, String.valueOf(entry.getKey()), null, entry.getValue());
                }
            }
            json.writeEndObject();
        });
    }

    private void writeField(JsonGenerator json, String name, @Nullable Schema schema, @Nullable Object value)
            throws IOException, DocumentException {
        if (!name.equals(TIMESTAMP)) {
            json.writeFieldName(name);
            write(json, schema, value);
        }
    }

    private static byte[] bytes(Contents contents) throws DocumentException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
        try (JsonGenerator json = JSON.createGenerator(bytes)) {
            contents.write(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // Memory does not fail.
        }
        return bytes.toByteArray();
    }

    private void write(JsonGenerator json, @Nullable Schema schema, @Nullable Object value)
            throws IOException, DocumentException {
        if (value == null) {
            json.writeNull();
        } else if (value instanceof Struct struct) {
            writeStruct(json, struct);
        } else if (value instanceof Map<?, ?> map) {
            writeMap(json, schema, map);
        } else if (value instanceof Collection<?> list) {
            json.writeStartArray();
            for (Object element : list) {
                write(json, schema == null ? null : schema.valueSchema(), element);
            }
            json.writeEndArray();
        } else if (value instanceof Date date) {
            json.writeString(text(schema, date));
        } else if (value instanceof byte[] bytes) {
            json.writeBinary(bytes);
        } else if (value instanceof ByteBuffer buffer) {
            byte[] bytes = new byte[buffer.remaining()];
            buffer.duplicate().get(bytes);
            json.writeBinary(bytes);
        } else {
            writeScalar(json, value);
        }
    }

    private void writeStruct(JsonGenerator json, Struct struct) throws IOException, DocumentException {
        json.writeStartObject();
        for (Field field : struct.schema().fields()) {
            json.writeFieldName(field.name());
            write(json, field.schema(), struct.get(field));
        }
        json.writeEndObject();
    }

    private void writeMap(JsonGenerator json, @Nullable Schema schema, Map<?, ?> map)
            throws IOException, DocumentException {
        Schema keySchema = schema == null ? null : schema.keySchema();
        Schema valueSchema = schema == null ? null : schema.valueSchema();
        if (compactsMaps || map.keySet().stream().allMatch(String.class::isInstance)) {
            json.writeStartObject();
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                json.writeFieldName(String.valueOf(entry.getKey()));
                write(json, valueSchema, entry.getValue());
            }
            json.writeEndObject();
            return;
        }
        json.writeStartArray();
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            json.writeStartObject();
            json.writeFieldName("key");
            write(json, keySchema, entry.getKey());
            json.writeFieldName("value");
            write(json, valueSchema, entry.getValue());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void writeScalar(JsonGenerator json, Object value) throws IOException, DocumentException {
        if (value instanceof Boolean truth) {
            json.writeBoolean(truth);
        } else if (value instanceof BigDecimal decimal) {
            json.writeNumber(decimal);
        } else if (value instanceof Double || value instanceof Float) {
            double number = ((Number) value).doubleValue();
            if (!Double.isFinite(number)) {
                throw new DocumentException(value + " is no number in JSON; filter it out, or write null");
            }
            json.writeNumber(value.toString());
        } else if (value instanceof Number number) {
            json.writeNumber(number.toString());
        } else {
            json.writeString(value.toString());
        }
    }

    private static String text(@Nullable Schema schema, Date date) {
        Instant instant = Instant.ofEpochMilli(date.getTime());
        String type = schema == null ? null : schema.name();
        if (org.apache.kafka.connect.data.Date.LOGICAL_NAME.equals(type)) {
            return instant.atOffset(ZoneOffset.UTC).toLocalDate().toString();
        }
        if (Time.LOGICAL_NAME.equals(type)) {
            return LocalTime.ofNanoOfDay(Math.floorMod(date.getTime(), 86_400_000L) * 1_000_000)
                    .toString();
        }
        return instant.toString();
    }
}
