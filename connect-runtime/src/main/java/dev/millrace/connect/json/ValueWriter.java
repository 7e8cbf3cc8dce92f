package dev.millrace.connect.json;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.json.DecimalFormat;
import org.apache.kafka.connect.json.JsonConverterConfig;
import org.jspecify.annotations.Nullable;

/** Writes Connect's data as Kafka's JSON converter does, and also large numbers without a schema. Thread-safe. */
final class ValueWriter {

    private final Place place;
    private final JsonConverterConfig config;
    private final NullDefaults defaults;

    ValueWriter(Place place, JsonConverterConfig config, NullDefaults defaults) {
        this.place = place;
        this.config = config;
        this.defaults = defaults;
    }

    void write(JsonGenerator json, @Nullable Schema schema, @Nullable Object value) throws IOException {
        if (value == null) {
            writeNull(json, schema);
        } else if (schema == null) {
            withoutSchema(json, value);
        } else {
            withSchema(json, schema, value);
        }
    }

    private void writeNull(JsonGenerator json, @Nullable Schema schema) throws IOException {
        Object replacement = schema == null ? null : defaults.forNull(schema, place, json.getOutputContext());
        if (replacement != null) {
            write(json, schema, replacement);
        } else if (schema == null || schema.isOptional()) {
            json.writeNull();
        } else {
            throw refuse(json, "is null, but is required: make it optional in the schema");
        }
    }

    private void withoutSchema(JsonGenerator json, Object value) throws IOException {
        if (value instanceof BigDecimal decimal) {
            json.writeNumber(decimal);
        } else if (value instanceof BigInteger integer) {
            json.writeNumber(integer);
        } else {
            Schema.Type type = ConnectSchema.schemaType(value.getClass());
            if (type == null) {
                throw refuse(json, "is a " + value.getClass().getName() + " without a schema: give it one");
            }
            ofType(json, type, null, value);
        }
    }

    private void withSchema(JsonGenerator json, Schema schema, Object value) throws IOException {
        try {
            String name = Objects.requireNonNullElse(schema.name(), "");
            switch (name) {
                case Decimal.LOGICAL_NAME, Date.LOGICAL_NAME, Time.LOGICAL_NAME, Timestamp.LOGICAL_NAME ->
                    logical(json, name, schema, value);
                default -> ofType(json, schema.type(), schema, value);
            }
        } catch (ClassCastException e) {
            throw refuse(
                    json,
                    "is a " + value.getClass().getName() + ", but its type is "
                            + Objects.requireNonNullElse(
                                    schema.name(), schema.type().getName())
                            + ": correct the value or its schema");
        }
    }

    private void logical(JsonGenerator json, String name, Schema schema, Object value) throws IOException {
        try {
            switch (name) {
                case Date.LOGICAL_NAME -> json.writeNumber(Date.fromLogical(schema, (java.util.Date) value));
                case Time.LOGICAL_NAME -> json.writeNumber(Time.fromLogical(schema, (java.util.Date) value));
                case Timestamp.LOGICAL_NAME -> json.writeNumber(Timestamp.fromLogical(schema, (java.util.Date) value));
                default -> decimal(json, schema, (BigDecimal) value);
            }
        } catch (DataException e) {
            throw refuse(json, "does not fit its schema: " + e.getMessage());
        }
    }

    private void decimal(JsonGenerator json, Schema schema, BigDecimal value) throws IOException {
        if (config.decimalFormat() == DecimalFormat.NUMERIC) {
            json.writeNumber(value);
        } else {
            json.writeBinary(Decimal.fromLogical(schema, value));
        }
    }

    private void ofType(JsonGenerator json, Schema.Type type, @Nullable Schema schema, Object value)
            throws IOException {
        switch (type) {
            case BOOLEAN -> json.writeBoolean((Boolean) value);
            case INT8 -> json.writeNumber(((Byte) value).intValue());
            case INT16 -> json.writeNumber(((Short) value).intValue());
            case INT32 -> json.writeNumber(((Integer) value).intValue());
            case INT64 -> json.writeNumber(((Long) value).longValue());
            case FLOAT32 -> json.writeNumber(((Float) value).floatValue());
            case FLOAT64 -> json.writeNumber(((Double) value).doubleValue());
            case STRING -> json.writeString(((CharSequence) value).toString());
            case BYTES -> json.writeBinary(value instanceof ByteBuffer buffer ? content(buffer) : (byte[]) value);
            case ARRAY -> array(json, schema == null ? null : schema.valueSchema(), (Collection<?>) value);
            case MAP -> map(json, schema, (Map<?, ?>) value);
            case STRUCT -> struct(json, schema, (Struct) value);
        }
    }

    /** Connectors hand over buffers that they have filled or read to the end, since Kafka's converter ignores the position. */
    private static byte[] content(ByteBuffer buffer) {
        return Utils.toArray(
                buffer.position() == buffer.capacity() ? buffer.duplicate().rewind() : buffer);
    }

    private void array(JsonGenerator json, @Nullable Schema items, Collection<?> values) throws IOException {
        json.writeStartArray();
        for (Object value : values) {
            write(json, items, value);
        }
        json.writeEndArray();
    }

    private void map(JsonGenerator json, @Nullable Schema schema, Map<?, ?> map) throws IOException {
        Schema keys = schema == null ? null : schema.keySchema();
        Schema values = schema == null ? null : schema.valueSchema();
        if (keys == null ? hasStringKeys(map) : keys.type() == Schema.Type.STRING) {
            object(json, values, map);
            return;
        }
        json.writeStartArray();
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            json.writeStartArray();
            write(json, keys, entry.getKey());
            write(json, values, entry.getValue());
            json.writeEndArray();
        }
        json.writeEndArray();
    }

    private static boolean hasStringKeys(Map<?, ?> map) {
        for (Object key : map.keySet()) {
            if (!(key instanceof String)) {
                return false;
            }
        }
        return true;
    }

    private void object(JsonGenerator json, @Nullable Schema values, Map<?, ?> map) throws IOException {
        json.writeStartObject();
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            if (!(entry.getKey() instanceof CharSequence name)) {
                throw place.refuse(
                        json.getOutputContext().getParent(), "has a key that is null or no string: remove the entry");
            }
            json.writeFieldName(name.toString());
            write(json, values, entry.getValue());
        }
        json.writeEndObject();
    }

    private void struct(JsonGenerator json, @Nullable Schema schema, Struct struct) throws IOException {
        if (schema == null || !struct.schema().equals(schema)) {
            throw refuse(json, "is a struct of another schema than the record declares: use the same for both");
        }
        json.writeStartObject();
        for (Field field : schema.fields()) {
            json.writeFieldName(field.name());
            // Only the slower lookup by name tells a null from the default.
            boolean hasDefault = field.schema().defaultValue() != null;
            write(json, field.schema(), hasDefault ? struct.getWithoutDefault(field.name()) : struct.get(field));
        }
        json.writeEndObject();
    }

    private DataException refuse(JsonGenerator json, String problem) {
        return place.refuse(json.getOutputContext(), problem);
    }
}
