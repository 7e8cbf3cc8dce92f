package dev.millrace.connector.elasticsearch.source.mapping;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.jspecify.annotations.Nullable;

/** Chooses a reader and a schema for each field of an index's mapping. */
final class Mapping {

    private final Set<String> arrays;
    private final Map<String, Schema> widened;

    /**
     * @param arrays the paths of fields that have several values
     * @param widened the schemas of fields whose numbers don't fit their type, by path
     */
    Mapping(Set<String> arrays, Map<String, Schema> widened) {
        this.arrays = arrays;
        this.widened = widened;
    }

    /**
     * Returns the reader of whole documents.
     *
     * @param name the name of the schema
     * @param addsMetadata whether the schema has fields for index, id and version
     */
    ObjectReader document(String name, JsonNode mapping, boolean addsMetadata) {
        SchemaBuilder schema = SchemaBuilder.struct().name(name);
        if (addsMetadata) {
            schema.field("_index", Schema.STRING_SCHEMA)
                    .field("_id", Schema.STRING_SCHEMA)
                    .field("_version", Schema.INT64_SCHEMA);
        }
        return object(name, "", mapping, schema);
    }

    private ObjectReader object(String name, String path, JsonNode mapping, SchemaBuilder schema) {
        Map<String, FieldReader> fields = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> property : mapping.path("properties").properties()) {
            String field = property.getKey();
            FieldReader reader =
                    field(name + "." + field, path.isEmpty() ? field : path + "." + field, property.getValue());
            if (reader != null) {
                fields.put(field, reader);
                schema.field(field, reader.schema());
            }
        }
        return new ObjectReader(path, schema.build(), fields);
    }

    /** Returns null for a field that documents don't have themselves. */
    private @Nullable FieldReader field(String name, String path, JsonNode mapping) {
        String type = mapping.path("type").asText("object");
        if (type.equals("alias")) {
            return null;
        }
        if (type.equals("nested") || type.equals("object")) {
            if (!mapping.path("enabled").asBoolean(true)) {
                return ScalarReader.json(path);
            }
            if (mapping.path("properties").isEmpty()) {
                return null;
            }
            ObjectReader object = object(
                    name, path, mapping, SchemaBuilder.struct().name(name).optional());
            return type.equals("nested") || arrays.contains(path)
                    ? new ArrayReader(path, object)
                    : new SingleReader(path, object);
        }
        if (type.equals("dense_vector")) {
            return new ArrayReader(path, number(path, type, Schema.OPTIONAL_FLOAT64_SCHEMA));
        }
        FieldReader scalar = scalar(path, type, mapping);
        if (scalar == null) {
            return ScalarReader.json(path);
        }
        return arrays.contains(path) ? new ArrayReader(path, scalar) : new SingleReader(path, scalar);
    }

    private FieldReader number(String path, String type, Schema schema) {
        return new NumberReader(path, type, widened.getOrDefault(path, schema));
    }

    /** Returns null for a type whose values may be objects or arrays themselves, such as a geo point. */
    private @Nullable FieldReader scalar(String path, String type, JsonNode mapping) {
        return switch (type) {
            case "text",
                    "match_only_text",
                    "search_as_you_type",
                    "keyword",
                    "constant_keyword",
                    "counted_keyword",
                    "wildcard",
                    "ip",
                    "version",
                    "date_nanos" -> ScalarReader.text(path); // A timestamp of Connect has no nanoseconds.
            case "boolean" -> ScalarReader.bool(path);
            case "binary" -> ScalarReader.binary(path);
            case "date" -> {
                DateFormat format = DateFormat.of(mapping.path("format").asText(DateFormat.DEFAULT));
                if (format == null) {
                    yield ScalarReader.text(path);
                }
                // The sink maps timestamps that are finer than milliseconds so.
                boolean isFine = mapping.at("/fields/nanos/type").asText().equals("date_nanos");
                yield isFine ? ScalarReader.fineDate(path, format) : ScalarReader.date(path, format);
            }
            default -> {
                Schema schema = NumberReader.schema(type);
                yield schema == null ? null : number(path, type, schema);
            }
        };
    }
}
