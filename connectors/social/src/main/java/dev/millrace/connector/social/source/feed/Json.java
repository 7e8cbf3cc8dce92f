package dev.millrace.connector.social.source.feed;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.millrace.connector.support.BadRowException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;

/** Reads and writes the JSON of messages. */
public final class Json {

    private static final ObjectMapper MAPPER =
            new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    private static final Instant TIME_MAX = Instant.parse("9999-12-31T23:59:59Z");

    private Json() {}

    /** Returns the missing node for other text than JSON. The parser's error is left out because it quotes the text. */
    public static JsonNode parseOrMissing(String text) {
        try {
            return MAPPER.readTree(text);
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
    }

    public static String write(Map<String, ?> object) {
        return MAPPER.valueToTree(object).toString();
    }

    /** Returns a required text field. */
    public static String text(JsonNode object, String field) throws BadRowException {
        JsonNode value = object.path(field);
        if (!value.isTextual()) {
            throw new BadRowException(field + " is missing or is not text");
        }
        return value.textValue();
    }

    /** Returns a required positive number, which may be written as text. */
    public static long position(JsonNode object, String field) throws BadRowException {
        long position = object.path(field).asLong();
        if (position <= 0) {
            throw new BadRowException(field + " is missing or is not a positive number");
        }
        return position;
    }

    /** Returns an ISO 8601 time, or nothing if the value is not one or lies outside the years 1970 to 9999. */
    public static Optional<Instant> time(JsonNode value) {
        try {
            return Optional.of(OffsetDateTime.parse(value.asText()).toInstant())
                    .filter(time -> !time.isBefore(Instant.EPOCH) && !time.isAfter(TIME_MAX));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
