package dev.millrace.connect.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.millrace.rows.connect.TypeNames;
import java.io.IOException;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.errors.DataException;

/** Reads a schema in the notation of Kafka's JSON converter. Default values are read as exactly as a payload. Immutable. */
final class SchemaReader {

    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_LEADING_ZEROS_FOR_NUMBERS)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private final ValueDecoders decoders;
    private final NullDefaults defaults;

    /** @param defaults for the nulls within default values */
    SchemaReader(ValueDecoders decoders, NullDefaults defaults) {
        this.decoders = decoders;
        this.defaults = defaults;
    }

    Plan plan(byte[] text) throws IOException {
        JsonNode json = JSON.readTree(text);
        return decoders.plan(json.isNull() ? null : read(json, "the schema"));
    }

    Schema read(String text) throws IOException {
        return read(JSON.readTree(text), "the schema");
    }

    /** {@code title} names this part of the schema in errors. */
    private Schema read(JsonNode json, String title) throws IOException {
        SchemaBuilder schema = ofType(json, title);
        if (json.path("optional").booleanValue()) {
            schema.optional();
        }
        schema.name(json.path("name").textValue()).doc(json.path("doc").textValue());
        if (json.path("version").isIntegralNumber()) {
            schema.version(json.path("version").intValue());
        }
        for (Map.Entry<String, JsonNode> parameter : json.path("parameters").properties()) {
            schema.parameter(parameter.getKey(), text(json.path("parameters"), parameter.getKey(), title));
        }
        if (json.has("default")) {
            try (JsonParser value = json.get("default").traverse()) {
                value.nextToken();
                var place = new Place("default in " + title);
                schema.defaultValue(place.read(new ValueDecoders(place, defaults).of(schema), value));
            }
        }
        return schema.build();
    }

    private SchemaBuilder ofType(JsonNode json, String title) throws IOException {
        String type = text(json, "type", title);
        return switch (type) {
            case "boolean", "int8", "int16", "int32", "int64", "bytes", "string" -> TypeNames.builder(type);
            case "float" -> SchemaBuilder.float32();
            case "double" -> SchemaBuilder.float64();
            case "array" -> SchemaBuilder.array(read(json.path("items"), "the items of " + title));
            case "map" ->
                SchemaBuilder.map(
                        read(json.path("keys"), "the keys of " + title),
                        read(json.path("values"), "the values of " + title));
            case "struct" -> struct(json.path("fields"), title);
            default ->
                throw new DataException("Unknown type " + type + " in " + title + ": use boolean, int8, int16, int32,"
                        + " int64, float, double, bytes, string, array, map or struct");
        };
    }

    private SchemaBuilder struct(JsonNode fields, String title) throws IOException {
        if (!fields.isArray()) {
            throw new DataException("\"fields\" in " + title + " is missing or no array: correct the schema");
        }
        SchemaBuilder struct = SchemaBuilder.struct();
        for (JsonNode field : fields) {
            String name = text(field, "field", "a field of " + title);
            struct.field(name, read(field, "the schema of field " + name));
        }
        return struct;
    }

    private static String text(JsonNode json, String key, String title) {
        if (!json.path(key).isTextual()) {
            throw new DataException("\"" + key + "\" in " + title + " is missing or no string: correct the schema");
        }
        return json.path(key).textValue();
    }
}
