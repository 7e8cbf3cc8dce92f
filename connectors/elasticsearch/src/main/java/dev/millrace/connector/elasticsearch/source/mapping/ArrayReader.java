package dev.millrace.connector.elasticsearch.source.mapping;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.jspecify.annotations.Nullable;

/** Reads a field as an array, also if a document has one value without an array. */
final class ArrayReader implements FieldReader {

    private final String path;
    private final FieldReader element;
    private final Schema schema;

    ArrayReader(String path, FieldReader element) {
        this.path = path;
        this.element = element;
        this.schema = SchemaBuilder.array(element.schema()).optional().build();
    }

    @Override
    public Schema schema() {
        return schema;
    }

    @Override
    public Object read(JsonNode value, Findings findings) {
        List<@Nullable Object> values = new ArrayList<>();
        addConverted(value, values, findings);
        return values;
    }

    private void addConverted(JsonNode value, List<@Nullable Object> values, Findings findings) {
        if (!value.isArray()) {
            values.add(value.isNull() ? null : element.read(value, findings));
            return;
        }
        for (JsonNode node : value) {
            if (node.isArray()) {
                findings.loses(path, "arrays in arrays, which are read as one array");
            }
            addConverted(node, values, findings);
        }
    }
}
