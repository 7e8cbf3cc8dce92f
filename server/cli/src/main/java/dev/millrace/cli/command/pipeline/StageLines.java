package dev.millrace.cli.command.pipeline;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Prints the stages of one record. Each stage shows the parts that it has changed. */
final class StageLines {

    private static final int CHARS_MAX = 4_000;

    private StageLines() {}

    static List<String> of(List<ObjectNode> stages) {
        List<String> lines = new ArrayList<>();
        JsonNode before = JsonNodeFactory.instance.objectNode();
        for (ObjectNode stage : stages) {
            List<String> changes = changes(before, stage);
            String outcome = stage.has("dropped") ? ": dropped" : changes.isEmpty() ? ": unchanged" : "";
            lines.add("  " + stage.path("stage").asText() + outcome);
            lines.addAll(changes);
            before = stage;
        }
        return lines;
    }

    private static String shown(JsonNode data) {
        String text = data.isTextual() ? data.asText() : data.toString();
        return text.length() <= CHARS_MAX
                ? text
                : text.substring(0, CHARS_MAX) + "... (" + text.length() + " characters)";
    }

    private static List<String> changes(JsonNode before, ObjectNode stage) {
        List<String> lines = new ArrayList<>();
        stage.forEachEntry((part, data) -> {
            boolean absent = data.isNull() || (data.isObject() && data.isEmpty());
            boolean changed = before.has(part) ? !data.equals(before.get(part)) : !absent || part.equals("value");
            if (changed && !part.equals("stage") && !part.equals("dropped")) {
                lines.add(String.format(Locale.ROOT, "    %-12s %s", part, shown(data)));
            }
        });
        return lines;
    }
}
