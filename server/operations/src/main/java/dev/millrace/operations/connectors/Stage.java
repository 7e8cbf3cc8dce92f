package dev.millrace.operations.connectors;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * One stage of a record in a preview.
 *
 * @param changes the parts of the record that differ from the previous stage, or the part {@code error}
 */
public record Stage(String name, boolean dropped, List<Part> changes) {
    private static final int CHARS_MAX = 4_000;

    /** A part of a record, such as its key. A long text is cut. */
    public record Part(String name, String text) {}

    /**
     * Returns the stages of one record.
     *
     * @param hide removes secrets from a text
     */
    public static List<Stage> of(List<ObjectNode> outputs, UnaryOperator<String> hide) {
        List<Stage> stages = new ArrayList<>();
        JsonNode before = JsonNodeFactory.instance.objectNode();
        for (ObjectNode output : outputs) {
            stages.add(new Stage(output.path("stage").asText(), output.has("dropped"), changes(before, output, hide)));
            before = output;
        }
        return stages;
    }

    private static List<Part> changes(JsonNode before, ObjectNode output, UnaryOperator<String> hide) {
        List<Part> parts = new ArrayList<>();
        output.forEachEntry((part, data) -> {
            boolean absent = data.isNull() || (data.isObject() && data.isEmpty());
            boolean changed = before.has(part) ? !data.equals(before.get(part)) : !absent || part.equals("value");
            if (changed && !part.equals("stage") && !part.equals("dropped")) {
                parts.add(new Part(part, cut(hide.apply(data.isTextual() ? data.asText() : data.toString()))));
            }
        });
        return parts;
    }

    private static String cut(String text) {
        return text.length() <= CHARS_MAX
                ? text
                : text.substring(0, CHARS_MAX) + "... (" + text.length() + " characters)";
    }
}
