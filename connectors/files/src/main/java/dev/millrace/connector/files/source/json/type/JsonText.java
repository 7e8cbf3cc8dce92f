package dev.millrace.connector.files.source.json.type;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.value.Unicode;
import java.io.IOException;
import java.io.StringWriter;

/** Copies a value as JSON without white space. Numbers stay as they are written. */
final class JsonText {

    private static final JsonFactory JSON = new JsonFactory();

    private JsonText() {}

    static String of(JsonParser json) throws IOException, ValueException {
        StringWriter text = new StringWriter();
        try (JsonGenerator copy = JSON.createGenerator(text)) {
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
