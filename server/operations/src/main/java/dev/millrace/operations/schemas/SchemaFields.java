package dev.millrace.operations.schemas;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.rows.avro.Props;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Lists the fields of an Avro schema from its JSON. A type that is defined elsewhere is shown by its name. Stateless. */
public final class SchemaFields {

    private SchemaFields() {}

    static List<SchemaField> of(JsonNode schema) {
        List<SchemaField> fields = new ArrayList<>();
        addWithin(schema, "", fields);
        return fields;
    }

    private static void addWithin(JsonNode type, String prefix, List<SchemaField> fields) {
        if (type.isArray()) {
            List<JsonNode> branches = branches(type);
            branches.forEach(branch -> addWithin(
                    branch,
                    branches.size() == 1
                            ? prefix
                            : prefix
                                    + branch.path("name")
                                            .asText(branch.path("type").asText()) + ".",
                    fields));
        } else if (type.isObject()) {
            addWithin(type.path("items"), prefix, fields);
            addWithin(type.path("values"), prefix, fields);
            for (JsonNode field : type.path("fields")) {
                String path = prefix
                        + field.path(Props.FIELD_NAME).asText(field.path("name").asText());
                JsonNode own = field.path("type");
                fields.add(new SchemaField(
                        path,
                        describe(own),
                        own.isArray() && branches(own).size() < own.size(),
                        field.has("default") ? field.get("default").toString() : null,
                        field.path("doc").textValue()));
                addWithin(own, path + ".", fields);
            }
        }
    }

    private static String describe(JsonNode type) {
        if (type.isArray()) {
            return branches(type).stream().map(SchemaFields::describe).collect(Collectors.joining(" or "));
        }
        if (!type.isObject()) {
            return type.asText();
        }
        String logical = type.path("logicalType").asText();
        if (logical.equals("decimal")) {
            return "decimal(" + type.path("precision").asInt() + ", "
                    + type.path("scale").asInt() + ")";
        }
        if (!logical.isEmpty()) {
            return logical;
        }
        return switch (type.path("type").asText()) {
            case "record" -> "record " + type.path("name").asText();
            case "array" -> "array of " + describeItem(type.path("items"));
            case "map" -> "map of " + describeItem(type.path("values"));
            case "fixed" -> "fixed(" + type.path("size").asInt() + ")";
            case "enum" ->
                type.path("symbols")
                        .valueStream()
                        .map(JsonNode::asText)
                        .collect(Collectors.joining(", ", "enum(", ")"));
            default -> describe(type.path("type"));
        };
    }

    private static String describeItem(JsonNode type) {
        return (type.isArray() && branches(type).size() < type.size() ? "optional " : "") + describe(type);
    }

    private static List<JsonNode> branches(JsonNode union) {
        return union.valueStream()
                .filter(branch -> !describe(branch).equals("null"))
                .toList();
    }
}
