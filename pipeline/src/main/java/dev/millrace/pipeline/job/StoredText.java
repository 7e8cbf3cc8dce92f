package dev.millrace.pipeline.job;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.utils.Bytes;

/**
 * Converts the keys and values of a job's stores to text, and typed text to keys. A key is plain text, JSON if it has parts, or hexadecimal
 * digits if it is bytes. It refers to the job's classes, so it must end with the job. Any thread.
 */
final class StoredText {

    private static final String HEX_PREFIX = "0x";

    private final ObjectMapper json = JsonMapper.builder()
            .addModule(TimesAsText.module())
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .build();

    /** Returns a value as JSON, or as its own text if it has no such form, as an Avro record has none for Jackson. */
    String value(Object value) {
        if (value instanceof Bytes bytes) {
            return value(bytes.get());
        }
        if (value instanceof byte[] bytes) {
            return HEX_PREFIX + HexFormat.of().formatHex(bytes);
        }
        try {
            return json.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            return value.toString();
        }
    }

    /** Returns the text that a person types for a key. */
    String key(Object key) {
        String text = value(key);
        return text.startsWith("\"") ? read(text, String.class).orElse(text) : text;
    }

    /** Returns the key of a class that a text stands for; none if it stands for no such key. */
    Optional<?> parse(String text, Class<?> type) {
        if (type == String.class) {
            return Optional.of(text);
        }
        if (type == byte[].class || type == Bytes.class) {
            return bytes(text).map(bytes -> type == Bytes.class ? Bytes.wrap(bytes) : bytes);
        }
        if (type.isEnum()) {
            return read(value(text), type)
                    .filter(constant -> key(constant).equals(text)); // Jackson also takes ordinals.
        }
        Class<?> target = List.class.isAssignableFrom(type) ? List.class : type;
        Optional<Object> parsed = read(text, target).map(Object.class::cast);
        return parsed.isPresent() ? parsed : read(value(text), target);
    }

    private static Optional<byte[]> bytes(String text) {
        return text.matches(HEX_PREFIX + "\\p{XDigit}*") && text.length() % 2 == 0
                ? Optional.of(HexFormat.of().parseHex(text.substring(HEX_PREFIX.length())))
                : Optional.empty();
    }

    private <T> Optional<T> read(String text, Class<T> type) {
        try {
            return Optional.ofNullable(json.readValue(text, type));
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }
}
