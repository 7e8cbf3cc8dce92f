package dev.millrace.connector.csv.source.config;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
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

    private static final JsonFactory JSON = new JsonFactory();

    private SchemaJson() {}

    /**
     * Reads the schema of a struct.
     *
     * @throws IllegalArgumentException for any other text
     */
    static Schema struct(String json) {
        Object tree;
        try (JsonParser parser = JSON.createParser(json)) {
            parser.nextToken();
            tree = value(parser);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "no JSON: "
                            + String.valueOf(e.getMessage()).lines().findFirst().orElse(""),
                    e);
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
                schema.defaultValue(
                        defaultValue instanceof Number number ? number(schema.type(), number) : defaultValue);
            } catch (SchemaBuilderException e) {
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

    private static Object number(Schema.Type type, Number number) {
        return switch (type) {
            case INT8 -> number.byteValue();
            case INT16 -> number.shortValue();
            case INT32 -> number.intValue();
            case INT64 -> number.longValue();
            case FLOAT32 -> number.floatValue();
            case FLOAT64 -> number.doubleValue();
            default -> number;
        };
    }

    private static @Nullable Object value(JsonParser parser) throws IOException {
        JsonToken token = parser.currentToken();
        if (token == null) {
            throw new IOException("nothing there");
        }
        return switch (token) {
            case START_OBJECT -> {
                Map<String, @Nullable Object> object = new LinkedHashMap<>();
                while (parser.nextToken() != JsonToken.END_OBJECT) {
                    String name = parser.currentName();
                    parser.nextToken();
                    object.put(name, value(parser));
                }
                yield object;
            }
            case START_ARRAY -> {
                List<@Nullable Object> array = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    array.add(value(parser));
                }
                yield array;
            }
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> parser.getNumberValue();
            case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
            case VALUE_NULL -> null;
            default -> parser.getText();
        };
    }
}
