package dev.millrace.pipeline.testing;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.pipeline.declaration.DeclaredConnector;
import java.util.List;
import org.apache.kafka.connect.source.SourceRecord;

/**
 * A test of a connector's transformations.
 *
 * @param where its file and line
 * @param expected parts of a record, or the field {@code dropped} or {@code error}
 */
record TransformCase(String name, String where, DeclaredConnector connector, SourceRecord input, JsonNode expected) {

    /** Returns the differences to the output of the last stage; none if the test passes. */
    List<String> differences(JsonNode output) {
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
        return Differences.ofParts(expected, output);
    }
}
