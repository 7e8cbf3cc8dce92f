package dev.millrace.connector.http.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.millrace.rows.json.JsonNumbers;
import dev.millrace.rows.value.JsonReader;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Reads JSON into trees whose numbers stay as they are written. */
public final class JsonTrees {

    /** A tree takes up to 100 bytes for each token. */
    private static final long TOKENS_MAX = Runtime.getRuntime().maxMemory() / 200;

    static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(JsonReader.DEPTH_MAX)
                    .maxTokenCount(TOKENS_MAX)
                    .build())
            .build();

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private JsonTrees() {}

    /** Returns one value as it is, and none or several, as in JSON Lines, as an array. */
    public static JsonNode read(String text) throws IOException {
        ArrayNode values = NODES.arrayNode();
        try (JsonParser json = FACTORY.createParser(text.startsWith("\ufeff") ? text.substring(1) : text)) {
            while (json.nextToken() != null) {
                values.add(value(json));
            }
        }
        return values.size() == 1 ? values.get(0) : values;
    }

    private static JsonNode value(JsonParser json) throws IOException {
        return switch (json.currentToken()) {
            case START_OBJECT -> {
                ObjectNode object = NODES.objectNode();
                for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                    json.nextToken();
                    object.set(name, value(json));
                }
                yield object;
            }
            case START_ARRAY -> {
                ArrayNode array = NODES.arrayNode();
                while (json.nextToken() != JsonToken.END_ARRAY) {
                    array.add(value(json));
                }
                yield array;
            }
            case VALUE_STRING -> NODES.textNode(json.getText());
            case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(json.getBooleanValue());
            case VALUE_NULL -> NODES.nullNode();
            default ->
                JsonNumbers.isLong(json)
                        ? NODES.numberNode(json.getLongValue())
                        : NODES.rawValueNode(new RawValue(json.getText()));
        };
    }

    /** Returns the value at a path such as {@code meta.next}. A name may have dots of its own. */
    public static JsonNode at(JsonNode node, String path) {
        int dot = path.indexOf('.');
        return dot < 0 || node.has(path)
                ? node.path(path)
                : at(node.path(path.substring(0, dot)), path.substring(dot + 1));
    }

    /** Adds a field to a row. A field of the row with the same name gets underscores at its end. */
    public static ObjectNode add(ObjectNode row, String name, JsonNode value) {
        String free = name;
        while (row.has(free)) {
            free += "_";
        }
        if (row.has(name)) {
            row.set(free, row.get(name));
        }
        return row.set(name, value);
    }

    /** Returns the text of the value at a path; null if it is null or missing. */
    public static @Nullable String textAt(JsonNode node, String path) {
        JsonNode value = at(node, path);
        return value.isMissingNode() || value.isNull()
                ? null
                : value.isTextual() ? value.textValue() : value.toString();
    }
}
