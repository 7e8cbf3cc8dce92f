package dev.millrace.connect.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.json.JsonPrimitive;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.IdentityHashMap;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.json.DecimalFormat;
import org.jspecify.annotations.Nullable;

/** Writes a schema as Kafka's JSON converter does. Kafka's own code never notices a change of a builder. Thread-safe. */
final class SchemaWriter {

    private final Place place;
    private final ValueEncoders defaults;

    SchemaWriter(Place record, DecimalFormat decimalFormat, NullDefaults nullDefaults) {
        this.place = new Place(record.part() + "'s schema");
        this.defaults = new ValueEncoders(place, decimalFormat, nullDefaults);
    }

    String text(@Nullable Schema schema) {
        var bytes = new ByteArrayOutputStream(); // Jackson escapes surrogates only when it writes bytes.
        try (JsonGenerator json = JsonText.ENVELOPED.createGenerator(bytes)) {
            write(json, schema);
        } catch (IOException e) {
            throw new DataException("The " + place.part() + " cannot be written as JSON: " + e.getMessage(), e);
        }
        return bytes.toString(UTF_8);
    }

    private void write(JsonGenerator json, @Nullable Schema schema) throws IOException {
        if (schema == null) {
            json.writeNull();
        } else {
            json.writeStartObject();
            type(json, schema);
            attributes(json, schema);
            json.writeEndObject();
        }
    }

    private void type(JsonGenerator json, Schema schema) throws IOException {
        json.writeStringField("type", JsonPrimitive.typeName(ConnectTypes.carrier(schema)));
        switch (schema.type()) {
            case ARRAY -> part(json, "items", schema.valueSchema());
            case MAP -> {
                part(json, "keys", schema.keySchema());
                part(json, "values", schema.valueSchema());
            }
            case STRUCT -> fields(json, schema);
            default -> {}
        }
    }

    private void part(JsonGenerator json, String name, @Nullable Schema schema) throws IOException {
        json.writeFieldName(name);
        write(json, schema);
    }

    private void fields(JsonGenerator json, Schema struct) throws IOException {
        json.writeArrayFieldStart("fields");
        for (Field field : struct.fields()) {
            json.writeStartObject();
            type(json, field.schema());
            attributes(json, field.schema());
            json.writeStringField("field", field.name());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private void attributes(JsonGenerator json, Schema schema) throws IOException {
        json.writeBooleanField("optional", schema.isOptional());
        if (schema.name() != null) {
            json.writeStringField("name", schema.name());
        }
        if (schema.version() != null) {
            json.writeNumberField("version", schema.version());
        }
        if (schema.doc() != null) {
            json.writeStringField("doc", schema.doc());
        }
        if (schema.parameters() != null) {
            json.writeObjectFieldStart("parameters");
            for (Map.Entry<String, String> parameter : schema.parameters().entrySet()) {
                json.writeStringField(parameter.getKey(), parameter.getValue());
            }
            json.writeEndObject();
        }
        if (schema.defaultValue() != null) {
            json.writeFieldName("default");
            try {
                defaults.of(schema, new IdentityHashMap<>()).write(schema.defaultValue(), json);
            } catch (ValueException e) {
                throw place.unwritable(e, json);
            }
        }
    }
}
