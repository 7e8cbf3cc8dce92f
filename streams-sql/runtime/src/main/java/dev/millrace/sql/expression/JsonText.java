package dev.millrace.sql.expression;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.value.JsonReader;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.Unicode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * The top level of a document. Its members keep their text, which gives PostgreSQL's results for columns of both json and jsonb.
 *
 * @param members by name, or for an array by the position from 0; the last of two equal names counts
 */
record JsonText(String type, Map<String, String> members) {

    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(JsonReader.DEPTH_MAX)
                    .build())
            .build();

    static JsonText of(String text) throws ValueException {
        try (JsonParser json = JSON.createParser(text.toCharArray())) {
            JsonToken first = json.nextToken();
            Operands.require(first != null, "is no JSON");
            Map<String, String> members = new LinkedHashMap<>();
            while (first.isStructStart() && !json.nextValue().isStructEnd()) {
                String name = first == JsonToken.START_ARRAY ? String.valueOf(members.size()) : json.currentName();
                int start = (int) json.currentTokenLocation().getCharOffset();
                json.skipChildren().finishToken();
                members.put(
                        name, text.substring(start, (int) json.currentLocation().getCharOffset()));
            }
            Operands.require(json.nextToken() == null, "has text after the end of its JSON");
            String type = switch (first) {
                case START_OBJECT -> "object";
                case START_ARRAY -> "array";
                case VALUE_STRING -> "string";
                case VALUE_NULL -> "null";
                default -> first.isBoolean() ? "boolean" : "number";
            };
            return new JsonText(type, members);
        } catch (IOException e) {
            throw new ValueException("is no JSON, or is nested too deep");
        }
    }

    static String checked(String text) throws ValueException {
        of(text);
        return text;
    }

    /** Returns a string's content, null for null, and any other value as it is written. */
    static @Nullable String unquoted(@Nullable String json) throws ValueException {
        if (json == null || json.equals("null")) {
            return null;
        }
        return json.startsWith("\"") ? Unicode.require(String.valueOf(JsonReader.read(json))) : json;
    }

    /** Returns the text of a jsonb, whose names are sorted by their length first. */
    static String normalized(String text) throws ValueException {
        JsonText json = of(text);
        List<String> names = new ArrayList<>(json.members.keySet());
        names.sort(Comparator.comparingInt((String name) -> TextFunctions.bytes(name).length)
                .thenComparing(ValueOrder::compareText));
        StringJoiner parts = new StringJoiner(", ");
        for (String name : names) {
            parts.add((json.isArray() ? "" : quoted(name) + ": ")
                    + normalized(Objects.requireNonNull(json.members.get(name))));
            Operands.requireGrowth(parts.length() - 2L * text.length());
        }
        return switch (json.type) {
            case "object" -> "{" + parts + "}";
            case "array" -> "[" + parts + "]";
            case "string" -> quoted(String.valueOf(unquoted(text.trim())));
            case "number" -> Numbers.toDecimal(text).toPlainString();
            default -> text.trim();
        };
    }

    static String quoted(String text) {
        StringBuilder json = new StringBuilder("\"");
        text.chars().forEach(code -> {
            int escape = "\"\\\b\f\n\r\t".indexOf(code);
            if (escape >= 0) {
                json.append('\\').append("\"\\bfnrt".charAt(escape));
            } else {
                json.append(code < ' ' ? "\\u" + HexFormat.of().toHexDigits((char) code) : Character.toString(code));
            }
        });
        return json + "\"";
    }

    boolean isArray() {
        return type.equals("array");
    }

    boolean isScalar() {
        return !isArray() && !type.equals("object");
    }

    List<String> elements() throws ValueException {
        Operands.require(isArray(), "is no JSON array", "check it with json_typeof");
        return List.copyOf(members.values());
    }

    /** Returns the field with a name, or the element at a position. A negative one counts from the end. */
    @Nullable
    String member(Object key) {
        if (key instanceof Long at) {
            return isArray() ? members.get(String.valueOf(at < 0 ? at + members.size() : at)) : null;
        }
        return isArray() ? null : members.get(key.toString());
    }
}
