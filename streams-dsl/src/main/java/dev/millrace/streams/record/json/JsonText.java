package dev.millrace.streams.record.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import dev.millrace.streams.record.BinaryInput;
import dev.millrace.streams.record.UnfitValueException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Parses and generates JSON with Jackson's streaming API, and turns its exceptions into those of a bad record. */
final class JsonText {

    /** Above the digits of the longest decimal. */
    private static final int NUMBER_CHARS_MAX = 150_000;

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNumberLength(NUMBER_CHARS_MAX)
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNestingDepth(BinaryInput.DEPTH_MAX)
                    .build())
            .disable(JsonFactory.Feature.CHARSET_DETECTION)
            .build();

    private JsonText() {}

    /** Reads the one value between two offsets. */
    static @Nullable Object read(byte[] bytes, int start, int end, JsonReader reader) {
        try (JsonParser json = FACTORY.createParser(bytes, start, end - start)) {
            if (json.nextToken() == null) {
                throw new NotJsonException("it is empty");
            }
            Object value = reader.read(json);
            if (json.nextToken() != null) {
                throw new NotJsonException("it has more than one value");
            }
            return value;
        } catch (IOException e) {
            // Jackson's message quotes the record.
            throw new NotJsonException(
                    e instanceof JsonProcessingException syntax && syntax.getLocation() != null
                            ? "its syntax is wrong near byte "
                                    + (start + syntax.getLocation().getByteOffset())
                            : "it is too deep or has too long a number");
        }
    }

    /** Returns a generator that writes nothing between two values. */
    static JsonGenerator generator(OutputStream out) throws IOException {
        return FACTORY.createGenerator(out).setRootValueSeparator(null);
    }

    static UnfitValueException cannotWrite(IOException cause) {
        return new UnfitValueException("the value can't be written as JSON: " + cause.getMessage(), cause);
    }

    /** Returns the text of maps, lists and the values in them. */
    static String textOf(Object document) {
        var bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = generator(bytes)) {
            write(document, json);
        } catch (IOException e) {
            throw cannotWrite(e);
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    private static void write(@Nullable Object value, JsonGenerator json) throws IOException {
        if (value instanceof Map<?, ?> map) {
            json.writeStartObject();
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                json.writeFieldName(String.valueOf(entry.getKey()));
                write(entry.getValue(), json);
            }
            json.writeEndObject();
        } else if (value instanceof List<?> list) {
            json.writeStartArray();
            for (Object item : list) {
                write(item, json);
            }
            json.writeEndArray();
        } else if (value == null || value instanceof Number || value instanceof Boolean) {
            json.writeObject(value);
        } else {
            json.writeString(
                    value instanceof byte[] bytes ? Base64.getEncoder().encodeToString(bytes) : value.toString());
        }
    }
}
