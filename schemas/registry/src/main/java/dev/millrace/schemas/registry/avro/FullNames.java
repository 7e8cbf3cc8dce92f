package dev.millrace.schemas.registry.avro;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import dev.millrace.schemas.registry.error.ErrorCode;
import dev.millrace.schemas.registry.error.RegistryException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** Bounds the memory of full names before Avro parses a schema. Avro copies a namespace into each name, alias and use of a type. */
final class FullNames {

    private static final long CHARS_MAX = 32_000_000;

    private static final JsonFactory JSON =
            JsonFactory.builder().enable(JsonReadFeature.ALLOW_JAVA_COMMENTS).build();

    private FullNames() {}

    static void check(List<String> texts) {
        long chars = 0;
        for (String text : texts) {
            chars += charsAtMost(text);
        }
        if (chars > CHARS_MAX) {
            throw new RegistryException(
                    ErrorCode.SCHEMA_TOO_LARGE,
                    "The schema's full names may take more than " + CHARS_MAX + " characters: shorten its namespaces");
        }
    }

    /** Takes each string for a name in the longest namespace. */
    private static long charsAtMost(String text) {
        long strings = 0;
        int namespaceChars = 0;
        try (JsonParser json = JSON.createParser(text)) {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token == JsonToken.VALUE_STRING) {
                    strings++;
                    if ("namespace".equals(json.currentName())) {
                        namespaceChars = Math.max(namespaceChars, json.getTextLength());
                    } else if ("name".equals(json.currentName())) {
                        namespaceChars = Math.max(namespaceChars, json.getText().lastIndexOf('.'));
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return strings * namespaceChars;
    }
}
