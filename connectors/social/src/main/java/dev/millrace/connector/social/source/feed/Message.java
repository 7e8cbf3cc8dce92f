package dev.millrace.connector.social.source.feed;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * A line or a WebSocket message.
 *
 * @param truncated whether the text is only the start of a message over the size limit
 */
public record Message(String text, boolean truncated) {

    /** Parses the text as a JSON object. */
    public JsonNode json() throws MalformedMessageException {
        if (truncated) {
            throw new MalformedMessageException("longer than message.max.length");
        }
        JsonNode json = Json.parseOrMissing(text);
        if (!json.isObject()) {
            throw new MalformedMessageException("not a JSON object");
        }
        return json;
    }
}
