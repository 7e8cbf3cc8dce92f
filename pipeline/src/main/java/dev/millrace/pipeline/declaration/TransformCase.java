package dev.millrace.pipeline.declaration;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.connect.source.SourceRecord;

/**
 * A test of a connector's transformations.
 *
 * @param where its file and line
 * @param expected parts of a record, or the field {@code dropped} or {@code error}
 */
public record TransformCase(
        String name, String where, DeclaredConnector connector, SourceRecord input, JsonNode expected) {

    /** Returns the differences to the output of the last stage; none if the test passes. */
    public List<String> differences(JsonNode output) {
        String stage = output.path("stage").asText();
        if (output.has("error")) {
            String error = output.path("error").asText();
            return expected.has("error")
                            && error.contains(expected.path("error").asText())
                    ? List.of()
                    : List.of(stage + " failed: " + error);
        }
        if (output.has("dropped")) {
            return expected.has("dropped") ? List.of() : List.of(stage + " dropped the record");
        }
        if (expected.has("error") || expected.has("dropped")) {
            return List.of("expected " + (expected.has("error") ? "an error" : "no record") + ", got the value "
                    + output.path("value"));
        }
        List<String> differences = new ArrayList<>();
        expected.properties()
                .forEach(part -> compare(part.getKey(), part.getValue(), output.path(part.getKey()), differences));
        return differences;
    }

    private static void compare(String path, JsonNode wanted, JsonNode actual, List<String> differences) {
        if (wanted.isObject() && actual.isObject()) {
            Stream.concat(wanted.propertyStream(), actual.propertyStream())
                    .map(Map.Entry::getKey)
                    .distinct()
                    .forEach(field -> compare(path + "." + field, wanted.path(field), actual.path(field), differences));
        } else if (wanted.isArray() && actual.isArray()) {
            for (int i = 0; i < Math.max(wanted.size(), actual.size()); i++) {
                compare(path + "[" + i + "]", wanted.path(i), actual.path(i), differences);
            }
        } else if ((wanted.isNumber() && actual.isNumber())
                ? wanted.decimalValue().compareTo(actual.decimalValue()) != 0
                : !wanted.equals(actual)) {
            differences.add(path + ": expected " + shown(wanted) + ", got " + shown(actual));
        }
    }

    private static String shown(JsonNode value) {
        return value.isMissingNode() ? "nothing" : value.toString();
    }
}
