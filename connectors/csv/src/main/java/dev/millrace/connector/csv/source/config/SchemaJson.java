package dev.millrace.connector.csv.source.config;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.value.JsonReader;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.errors.SchemaBuilderException;
import org.jspecify.annotations.Nullable;

/**
 * Reads schemas in the JSON form of spooldir's settings: {@code {"type": "STRUCT", "fieldSchemas": {"id": {"type": "INT64",
 * "isOptional": false}}}}.
 */
final class SchemaJson {

    private SchemaJson() {}

    /**
     * Reads the schema of a struct.
     *
     * @throws IllegalArgumentException for any other text
     */
    static Schema struct(String json) {
        Object tree;
        try {
            tree = JsonReader.read(json);
        } catch (ValueException e) {
            throw new IllegalArgumentException(e.reason(), e);
        }
        Schema schema = schema("the schema", tree);
        if (schema.type() != Schema.Type.STRUCT) {
            throw new IllegalArgumentException("the schema has the type " + schema.type() + "; it must be a STRUCT");
        }
        return schema;
    }

    private static Schema schema(String what, @Nullable Object tree) {
        if (!(tree instanceof Map<?, ?> json)) {
            throw new IllegalArgumentException(what + " is no JSON object");
        }
        SchemaBuilder schema = SchemaBuilder.type(type(what, json.get("type")));
        if (schema.type() == Schema.Type.STRUCT && json.get("fieldSchemas") instanceof Map<?, ?> fields) {
            fields.forEach((name, field) -> schema.field(String.valueOf(name), schema("field '" + name + "'", field)));
        }
        if (json.get("name") instanceof String name) {
            schema.name(name);
        }
        if (json.get("doc") instanceof String doc) {
            schema.doc(doc);
        }
        if (json.get("version") instanceof Number version) {
            schema.version(version.intValue());
        }
        if (json.get("parameters") instanceof Map<?, ?> parameters) {
            parameters.forEach((name, value) -> schema.parameter(String.valueOf(name), String.valueOf(value)));
        }
        if (Boolean.TRUE.equals(json.get("isOptional"))) {
            schema.optional();
        }
        Object defaultValue = json.get("defaultValue");
        if (defaultValue != null) {
            try {
                schema.defaultValue(defaultValue(schema.build(), defaultValue));
            } catch (SchemaBuilderException | ValueException e) {
                throw new IllegalArgumentException(
                        what + ": the defaultValue " + defaultValue + " is not of its type", e);
            }
        }
        return schema.build();
    }

    private static Schema.Type type(String what, @Nullable Object name) {
        try {
            return Schema.Type.valueOf(String.valueOf(name).toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(what + " has the unknown type " + name, e);
        }
    }

    /** A default of a float type is its nearest value, as for a literal in a program. */
    private static @Nullable Object defaultValue(Schema schema, Object value) throws ValueException {
        if (value instanceof Number number && schema.type() == Schema.Type.FLOAT32) {
            return number.floatValue();
        }
        if (value instanceof Number number && schema.type() == Schema.Type.FLOAT64) {
            return number.doubleValue();
        }
        return schema.type() == Schema.Type.STRING ? value : ConnectValues.toConnect(schema, value);
    }
}
