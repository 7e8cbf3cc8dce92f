package dev.millrace.connector.elasticsearch.source.mapping;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** Reads a field that has one value. Elasticsearch accepts an array with one element for it too. */
record SingleReader(String path, FieldReader element) implements FieldReader {

    @Override
    public Schema schema() {
        return element.schema();
    }

    @Override
    public @Nullable Object read(JsonNode value, Findings findings) {
        if (!value.isArray()) {
            return element.read(value, findings);
        }
        List<JsonNode> elements = new ArrayList<>();
        add(value, elements);
        if (elements.size() > 1) {
            findings.severalValues(path);
        }
        return elements.size() == 1 ? element.read(elements.get(0), findings) : null;
    }

    /** Adds the values as Elasticsearch sees them: without nulls, and arrays within the array as part of it. */
    private static void add(JsonNode value, List<JsonNode> elements) {
        if (value.isArray()) {
            value.forEach(element -> add(element, elements));
        } else if (!value.isNull()) {
            elements.add(value);
        }
    }
}
