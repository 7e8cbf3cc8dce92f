package dev.millrace.connector.elasticsearch.source.mapping;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Reads an object with known fields as a struct. Fields without a mapping are left out. */
record ObjectReader(String path, Schema schema, Map<String, FieldReader> fields) implements FieldReader {

    @Override
    public @Nullable Struct read(JsonNode value, Findings findings) {
        if (!value.isObject()) {
            findings.malformed(path, "object");
            return null;
        }
        Struct struct = new Struct(schema);
        for (Map.Entry<String, JsonNode> entry : nested(value).properties()) {
            FieldReader reader = fields.get(entry.getKey());
            if (reader != null && !entry.getValue().isNull()) {
                struct.put(entry.getKey(), reader.read(entry.getValue(), findings));
            } else if (reader == null && hasContent(entry.getValue())) {
                findings.unmapped(path.isEmpty() ? entry.getKey() : path + "." + entry.getKey());
            }
        }
        return struct;
    }

    /** Elasticsearch maps no field for null and for empty arrays. */
    private static boolean hasContent(JsonNode value) {
        return value.isContainerNode() ? value.valueStream().anyMatch(ObjectReader::hasContent) : !value.isNull();
    }

    /** Elasticsearch takes {@code {"user.id": 1}} for {@code {"user": {"id": 1}}}. */
    private JsonNode nested(JsonNode object) {
        if (object.properties().stream().noneMatch(entry -> isPath(entry.getKey()))) {
            return object;
        }
        ObjectNode nested = JsonNodeFactory.instance.objectNode();
        for (Map.Entry<String, JsonNode> entry : object.properties()) {
            String name = entry.getKey();
            if (isPath(name)) {
                int dot = name.indexOf('.');
                ObjectNode rest = JsonNodeFactory.instance.objectNode();
                rest.set(name.substring(dot + 1), entry.getValue());
                put(nested, name.substring(0, dot), rest);
            } else {
                put(nested, name, entry.getValue());
            }
        }
        return nested;
    }

    private boolean isPath(String name) {
        return name.indexOf('.') > 0 && !fields.containsKey(name);
    }

    private static void put(ObjectNode object, String name, JsonNode value) {
        JsonNode present = object.get(name);
        if (present instanceof ObjectNode && value instanceof ObjectNode more) {
            ObjectNode merged = present.deepCopy();
            merged.setAll(more);
            object.set(name, merged);
        } else {
            object.set(name, value);
        }
    }
}
