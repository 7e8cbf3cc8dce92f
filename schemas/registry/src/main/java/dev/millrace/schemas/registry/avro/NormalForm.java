package dev.millrace.schemas.registry.avro;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.schemas.registry.model.Json;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Removes the differences without meaning that Avro's own text keeps: the order of properties and aliases, and 1 for 1.0. */
final class NormalForm {

    private NormalForm() {}

    /** @param canonical a text that Avro wrote */
    static String of(String canonical) {
        try {
            return type(Json.read(canonical)).toString();
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JsonNode type(JsonNode type) {
        if (type.isArray()) {
            ArrayNode union = Json.array();
            type.forEach(branch -> union.add(type(branch)));
            return union;
        }
        if (!type.isObject()) {
            return type;
        }
        ObjectNode normal = Json.object();
        for (String name : leadingProperties(type)) {
            if (type.has(name)) {
                normal.set(name, type.get(name));
            }
        }
        sorted(type)
                .forEach((name, value) -> normal.set(
                        name,
                        switch (name) {
                            case "items", "values" -> type(value);
                            case "fields" -> fields(value);
                            case "aliases" -> aliases(value);
                            default -> value(value);
                        }));
        if (normal.path("doc").asText().isEmpty()) {
            normal.remove("doc");
        }
        return normal;
    }

    /** Confluent's registry puts the logical type before the other properties. */
    private static List<String> leadingProperties(JsonNode type) {
        if (!type.path("logicalType").asText().equals("decimal")) {
            return List.of("logicalType");
        }
        return type.path("scale").asInt() == 0
                ? List.of("logicalType", "precision")
                : List.of("logicalType", "precision", "scale");
    }

    private static JsonNode fields(JsonNode fields) {
        ArrayNode normal = Json.array();
        for (JsonNode field : fields) {
            ObjectNode normalField = normal.addObject();
            sorted(field)
                    .forEach((name, value) -> normalField.set(
                            name,
                            switch (name) {
                                case "type" -> type(value);
                                case "aliases" -> aliases(value);
                                case "default" -> defaultValue(value, field.path("type"));
                                default -> value(value);
                            }));
        }
        return normal;
    }

    private static JsonNode defaultValue(JsonNode value, JsonNode type) {
        boolean floating = type.asText().equals("float") || type.asText().equals("double");
        return floating && value.isNumber() ? DoubleNode.valueOf(value.doubleValue()) : value(value);
    }

    private static JsonNode aliases(JsonNode aliases) {
        var names = new TreeSet<String>();
        aliases.forEach(alias -> names.add(alias.asText()));
        ArrayNode normal = Json.array();
        names.forEach(normal::add);
        return normal;
    }

    private static JsonNode value(JsonNode value) {
        if (value.isArray()) {
            ArrayNode normal = Json.array();
            for (JsonNode element : value) {
                normal.add(value(element));
            }
            return normal;
        }
        if (value.isObject()) {
            ObjectNode normal = Json.object();
            for (Map.Entry<String, JsonNode> member : sorted(value).entrySet()) {
                normal.set(member.getKey(), value(member.getValue()));
            }
            return normal;
        }
        return value;
    }

    private static SortedMap<String, JsonNode> sorted(JsonNode object) {
        SortedMap<String, JsonNode> members = new TreeMap<>();
        object.properties().forEach(member -> members.put(member.getKey(), member.getValue()));
        return members;
    }
}
