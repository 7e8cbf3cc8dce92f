package dev.millrace.operations.schemas;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.millrace.connect.worker.config.RequestRefusedException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and indents the JSON of schemas. A short field takes one line, as people write it. Stateless. */
final class SchemaText {

    private static final int LINE_CHARS_MAX = 100;
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private SchemaText() {}

    /** Returns a missing node for a text that is no JSON, such as Protobuf's. */
    static JsonNode parse(String schema) {
        try {
            return JSON.readTree(schema);
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
    }

    /** Refuses an empty schema, and broken JSON with its place, which the answers of registries lack. */
    static void requireSyntax(String type, String schema) {
        if (schema.isBlank()) {
            throw new RequestRefusedException(422, "the schema is empty");
        }
        if (type.equals("PROTOBUF")) {
            return;
        }
        try {
            // Avro's parser allows comments.
            JSON.reader().with(JsonReadFeature.ALLOW_JAVA_COMMENTS).readTree(schema);
        } catch (JsonProcessingException e) {
            JsonLocation place = e.getLocation();
            throw new RequestRefusedException(
                    422,
                    "the schema is no JSON"
                            + (place == null ? "" : " at line " + place.getLineNr() + ", column " + place.getColumnNr())
                            + ": "
                            + e.getOriginalMessage()
                                    .replaceFirst("(?s) \\((start marker|for \\w+ starting|bound as).*", ""));
        }
    }

    static String indented(JsonNode schema) {
        return write(schema, "");
    }

    private static String write(JsonNode node, String indent) {
        if (!node.isContainerNode() || node.isEmpty()) {
            return node.toString();
        }
        String inner = indent + "  ";
        Stream<String> members = node.isArray()
                ? node.valueStream().map(item -> write(item, inner))
                : node.propertyStream()
                        .map(field -> new TextNode(field.getKey()) + ": " + write(field.getValue(), inner));
        List<String> texts = members.toList();
        String open = node.isArray() ? "[" : "{";
        String close = node.isArray() ? "]" : "}";
        String oneLine = open + String.join(", ", texts) + close;
        boolean listsFields =
                node.isArray() && node.get(0).has("name") && node.get(0).has("type");
        return !listsFields && oneLine.length() <= LINE_CHARS_MAX && oneLine.indexOf('\n') < 0
                ? oneLine
                : texts.stream().collect(Collectors.joining(",\n" + inner, open + "\n" + inner, "\n" + indent + close));
    }
}
