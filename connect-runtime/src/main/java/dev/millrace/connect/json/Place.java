package dev.millrace.connect.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.json.JsonDecoder;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;

/**
 * Names the field or position at which a parser or generator fails. Its errors never quote the record.
 *
 * @param part the name of the whole document, such as "key"
 */
record Place(String part) {

    /** Returns the error for the current field. {@code problem} is the rest of the sentence, without the field's content. */
    DataException refuse(JsonStreamContext context, String problem) {
        return new DataException(name(context) + " " + problem);
    }

    /** The message begins as Kafka's, which users search for. */
    DataException noEnvelope() {
        return new DataException("JsonConverter with schemas.enable requires \"schema\" and \"payload\" fields and"
                + " may not contain additional fields. For plain JSON, set " + part
                + ".converter.schemas.enable=false");
    }

    /** Reads the value that starts at the current token. */
    @Nullable
    Object read(JsonDecoder decoder, JsonParser json) throws IOException {
        try {
            return decoder.read(json);
        } catch (ValueException e) {
            throw refuse(json.getParsingContext(), e.reason());
        }
    }

    DataException unwritable(ValueException cause, JsonGenerator json) {
        return refuse(json.getOutputContext(), cause.reason());
    }

    /** Returns the start of a sentence about the current field. */
    String name(JsonStreamContext context) {
        Deque<String> names = new ArrayDeque<>();
        for (JsonStreamContext level = context; level != null; level = level.getParent()) {
            if (level.inObject() && level.getCurrentName() != null) {
                names.addFirst(level.getCurrentName());
            }
        }
        return (names.isEmpty() ? "The " : "Field " + String.join(".", names) + " of the ") + part;
    }

    void requireEnd(JsonParser json) throws IOException {
        if (json.nextToken() != null) {
            throw new DataException("The " + part + " has more than one JSON value"
                    + position(json.currentTokenLocation()) + ": write each as a record");
        }
    }

    /** Translates an error of Jackson. It is left out as the cause, because it quotes the record. */
    DataException notJson(IOException error) {
        if (error instanceof StreamConstraintsException limit) {
            return new DataException("The " + part + " exceeds a limit of JSON: " + limit.getOriginalMessage());
        }
        return new DataException("The " + part + " is not JSON"
                + position(error instanceof JsonProcessingException syntax ? syntax.getLocation() : null)
                + ": correct the record, or set " + part
                + ".converter to its format, such as StringConverter for text");
    }

    /** A thread's stack may end before Jackson's limit of 1,000 levels. */
    DataException tooDeep() {
        return new DataException(
                "The " + part + " exceeds a limit of JSON: it has too many levels for the thread's stack;"
                        + " flatten it, or raise -Xss in MILLRACE_JVM_OPTS");
    }

    private static String position(@Nullable JsonLocation location) {
        return location == null ? "" : " (line " + location.getLineNr() + ", column " + location.getColumnNr() + ")";
    }
}
