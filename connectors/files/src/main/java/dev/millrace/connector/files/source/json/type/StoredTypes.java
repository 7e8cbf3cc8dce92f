package dev.millrace.connector.files.source.json.type;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.value.JsonReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.DeflaterInputStream;
import java.util.zip.InflaterInputStream;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/**
 * The types in a source offset, such as <code>{"id":"int64","tags":["string"]}</code>. Each commit stores them, so a long text is
 * deflated, in Base64.
 */
final class StoredTypes {

    private static final int PLAIN_LENGTH_MAX = 1000;

    private StoredTypes() {}

    static String text(TypeNode root) {
        try {
            String json = ValueText.COMPACT.of(null, tree(root));
            if (json.length() <= PLAIN_LENGTH_MAX) {
                return json;
            }
            try (var deflated = new DeflaterInputStream(new ByteArrayInputStream(json.getBytes(UTF_8)))) {
                return Base64.getEncoder().encodeToString(deflated.readAllBytes());
            }
        } catch (IOException | ValueException e) {
            throw new ConnectException(
                    "the names of the fields are too long to be stored; name those to read in fields", e);
        }
    }

    private static Object tree(TypeNode node) {
        if (node.traits == Traits.OBJECT) {
            Map<String, Object> fields = new LinkedHashMap<>();
            node.fields.forEach((name, field) -> fields.put(name, tree(field)));
            return fields;
        }
        return node.traits == Traits.ARRAY ? List.of(tree(node.elements())) : node.typeName();
    }

    static void addTo(TypeNode root, String text) {
        try {
            add(root, JsonReader.read(text.startsWith("{") ? text : inflated(text)));
        } catch (IOException | ValueException | IllegalArgumentException e) {
            throw new ConnectException("the types in a stored offset are damaged; reset the connector's offsets", e);
        }
    }

    private static String inflated(String text) throws IOException {
        try (var inflated = new InflaterInputStream(
                new ByteArrayInputStream(Base64.getDecoder().decode(text)))) {
            return new String(inflated.readAllBytes(), UTF_8);
        }
    }

    private static void add(TypeNode node, @Nullable Object tree) {
        if (tree instanceof Map<?, ?> fields) {
            node.traits |= Traits.OBJECT;
            fields.forEach((name, field) -> add(node.field(String.valueOf(name)), field));
        } else if (tree instanceof List<?> list) {
            node.traits |= Traits.ARRAY;
            list.forEach(element -> add(node.elements(), element));
        } else {
            node.traits |= Traits.ofType(String.valueOf(tree));
        }
    }
}
