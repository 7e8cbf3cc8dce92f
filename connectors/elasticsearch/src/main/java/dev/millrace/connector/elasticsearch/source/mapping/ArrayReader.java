package dev.millrace.connector.elasticsearch.source.mapping;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;

/** Reads a field as an array, also if a document has one value without an array. */
final class ArrayReader implements FieldReader {

    private final FieldReader element;
    private final Schema schema;

    ArrayReader(FieldReader element) {
        this.element = element;
        this.schema = SchemaBuilder.array(element.schema()).optional().build();
    }

    @Override
    public Schema schema() {
        return schema;
    }

    @Override
    public Object read(JsonNode value, Findings findings) {
        List<Object> values = new ArrayList<>();
        for (JsonNode node : elements(value)) {
            Object converted = element.read(node, findings);
            if (converted != null) {
                values.add(converted);
            }
        }
        return values;
    }

    /** Returns the values as Elasticsearch sees them: without nulls, and arrays within the array as part of it. */
    static List<JsonNode> elements(JsonNode value) {
        List<JsonNode> elements = new ArrayList<>();
        add(value, elements);
        return elements;
    }

    private static void add(JsonNode value, List<JsonNode> elements) {
        if (value.isArray()) {
            value.forEach(element -> add(element, elements));
        } else if (!value.isNull()) {
            elements.add(value);
        }
    }
}
