package dev.millrace.connector.social.source.feed;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connector.support.BadRowException;

/**
 * A line or a WebSocket message.
 *
 * @param truncated whether the text is only the start of a message over the size limit
 */
public record Message(String text, boolean truncated) {

    /** Parses the text as a JSON object. */
    public JsonNode json() throws BadRowException {
        if (truncated) {
            throw BadRowException.of("longer than {message.max.length}");
        }
        JsonNode json = Json.parseOrMissing(text);
        if (!json.isObject()) {
            throw new BadRowException("not a JSON object");
        }
        return json;
    }
}
