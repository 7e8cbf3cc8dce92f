package dev.millrace.pipeline.testing;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;

/** Finds a schema for test data that names none. All schemas are optional. */
final class InferredSchema {

    private InferredSchema() {}

    /** Returns a schema that holds all of these values exactly. Values of several kinds are text. */
    static Schema of(List<JsonNode> all) {
        List<JsonNode> values = all.stream().filter(value -> !value.isNull()).toList();
        return (values.isEmpty() ? SchemaBuilder.string() : ofPresent(values))
                .optional()
                .build();
    }

    private static SchemaBuilder ofPresent(List<JsonNode> values) {
        if (values.stream().allMatch(JsonNode::isObject)) {
            Map<String, List<JsonNode>> fields = new LinkedHashMap<>();
            values.forEach(value -> value.forEachEntry((name, field) ->
                    fields.computeIfAbsent(name, first -> new ArrayList<>()).add(field)));
            SchemaBuilder struct = SchemaBuilder.struct();
            fields.forEach((name, found) -> struct.field(name, of(found)));
            return struct;
        }
        if (values.stream().allMatch(JsonNode::isArray)) {
            return SchemaBuilder.array(
                    of(values.stream().flatMap(JsonNode::valueStream).toList()));
        }
        if (values.stream().allMatch(JsonNode::isNumber)) {
            if (values.stream().allMatch(value -> value.decimalValue().scale() == 0 && value.canConvertToLong())) {
                return SchemaBuilder.int64();
            }
            return Decimal.builder(values.stream()
                    .mapToInt(value -> value.decimalValue().scale())
                    .reduce(0, Math::max));
        }
        return values.stream().allMatch(JsonNode::isBoolean) ? SchemaBuilder.bool() : SchemaBuilder.string();
    }
}
