package dev.millrace.operations.offsets;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.connect.worker.config.RequestRefusedException;
import java.util.Map;

/** Writes and reads the offsets that a user edits. */
public final class OffsetDocument {
    private static final ObjectMapper JSON = new ObjectMapper()
            .enable(
                    DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
                    DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY);

    private OffsetDocument() {}

    public static String write(Positions positions) {
        return JSON.valueToTree(Map.of("offsets", positions.offsets().values())).toPrettyString();
    }

    /** Parses a text. An error names its origin and line. */
    public static JsonNode parse(String origin, String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw RequestRefusedException.badRequest(origin
                    + (e.getLocation() == null ? "" : ":" + e.getLocation().getLineNr())
                    + ": not valid JSON: use the form that offsets get --output json prints");
        }
    }

    /** Returns an object as a client of the REST API reads it, so that equal numbers are equal nodes. */
    static JsonNode of(Object answer) {
        return parse("the worker's answer", JSON.valueToTree(answer).toString());
    }

    static <T> T as(Object value, Class<T> type) {
        return JSON.convertValue(value, type);
    }
}
