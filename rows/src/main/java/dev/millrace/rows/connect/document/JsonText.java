package dev.millrace.rows.connect.document;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerationException;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamWriteFeature;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.value.Unicode;
import java.io.IOException;
import java.io.StringWriter;

/** Copies a value as JSON without white space. Numbers stay as they are written. */
final class JsonText {

    private static final JsonFactory JSON = new JsonFactory();
    private static final JsonFactory STRICT = JsonFactory.builder()
            .enable(StreamWriteFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private JsonText() {}

    static String of(JsonParser json) throws IOException, ValueException {
        return copy(json, JSON);
    }

    /** A database would keep only the last value of a name. */
    static String withDistinctNames(JsonParser json) throws IOException, ValueException {
        try {
            return copy(json, STRICT);
        } catch (JsonGenerationException e) {
            throw new ValueException("has a name twice in an object");
        }
    }

    private static String copy(JsonParser json, JsonFactory factory) throws IOException, ValueException {
        StringWriter text = new StringWriter();
        try (JsonGenerator copy = factory.createGenerator(text)) {
            do {
                if (json.currentToken().isNumeric()) {
                    copy.writeNumber(json.getText());
                } else {
                    copy.copyCurrentEvent(json);
                }
            } while (!copy.getOutputContext().inRoot() && json.nextToken() != null);
        }
        return Unicode.require(text.toString());
    }
}
