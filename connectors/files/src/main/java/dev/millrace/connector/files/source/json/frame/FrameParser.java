package dev.millrace.connector.files.source.json.frame;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import dev.millrace.connector.storage.text.MalformedRowException;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.value.JsonReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Parses a record whose end is known, and explains a failure. */
public final class FrameParser {

    static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CHARSET_DETECTION)
            .enable(StreamReadFeature.USE_FAST_DOUBLE_PARSER)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(JsonReader.DEPTH_MAX)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private FrameParser() {}

    /** Parses a record. The reason of a failure has none of its values. */
    public static <T> @Nullable T read(Frame record, Frame.Reading<T> reading) throws MalformedRowException {
        if (record.problem() != null) {
            throw new MalformedRowException(record.problem(), record.text());
        }
        try (JsonParser json = JSON.createParser(record.bytes(), record.start(), record.length())) {
            json.nextToken();
            return readWhole(reading, json);
        } catch (ValueException e) {
            throw new MalformedRowException(e);
        } catch (StreamConstraintsException | NumberFormatException e) {
            throw new MalformedRowException(
                    String.valueOf(e.getMessage()).contains("nesting depth")
                            ? "is nested more than " + JsonReader.DEPTH_MAX + " levels deep"
                            : "has a number or a name that is too long");
        } catch (IOException e) {
            throw invalid(record, e);
        }
    }

    /** A broken syntax is the cause to name, also after a value that does not fit. */
    private static <T> @Nullable T readWhole(Frame.Reading<T> reading, JsonParser json)
            throws IOException, ValueException {
        try {
            return reading.of(json);
        } catch (ValueException e) {
            while (json.nextToken() != null) {
                json.skipChildren();
            }
            throw e;
        }
    }

    private static MalformedRowException invalid(Frame record, IOException failure) {
        if (!ByteBuffer.wrap(record.bytes(), record.start(), record.length()).equals(UTF_8.encode(record.text()))) {
            return new MalformedRowException("has bytes that are not UTF-8; save the file as UTF-8");
        }
        String detail =
                failure instanceof JsonProcessingException json ? json.getOriginalMessage() : failure.getMessage();
        return new MalformedRowException(
                "is no valid JSON",
                String.valueOf(detail)
                        .split(" \\(code|: ", 2)[0]
                        .replace("('", "")
                        .replace("'", ""));
    }
}
