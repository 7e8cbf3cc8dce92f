package dev.millrace.operations.records.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import dev.millrace.rows.ValueException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** Splits a JSON object into the texts of its members, which stay as they were written. Stateless. */
final class JsonMembers {

    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNestingDepth(StreamReadConstraints.DEFAULT_MAX_DEPTH + 1)
                    .build())
            .build();

    private JsonMembers() {}

    static Map<String, String> of(String object) throws ValueException {
        Map<String, String> members = new LinkedHashMap<>();
        try (JsonParser json = JSON.createParser(object)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                throw new ValueException("is no JSON object");
            }
            for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                json.nextToken();
                int start = (int) json.currentTokenLocation().getCharOffset();
                json.skipChildren().finishToken();
                int end = json.currentToken().isStructEnd() || json.hasToken(JsonToken.VALUE_STRING)
                        ? (int) json.currentLocation().getCharOffset()
                        : start + json.getTextLength();
                if (members.put(name, object.substring(start, end)) != null) {
                    throw new ValueException("has the field " + name + " twice");
                }
            }
            if (json.nextToken() != null) {
                throw new ValueException("has text after the end of its JSON");
            }
            return members;
        } catch (IOException e) {
            throw new ValueException("is no JSON");
        }
    }
}
