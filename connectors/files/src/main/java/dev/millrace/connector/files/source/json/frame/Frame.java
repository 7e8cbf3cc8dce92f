package dev.millrace.connector.files.source.json.frame;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import dev.millrace.rows.ValueException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a record in UTF-8, valid until the next one is read.
 *
 * @param offset its position in the file
 * @param line its first line, counted from 1
 * @param problem null if the bytes have the brackets of an object
 */
public record Frame(
        byte[] bytes,
        int start,
        int length,
        long offset,
        long line,
        @Nullable Object problem) {

    static final String NO_OBJECT = "is no JSON object";

    /** Reads a value from its first token to its last. Returns null, at any token, to decline it. */
    public interface Reading<T> {
        @Nullable
        T of(JsonParser json) throws IOException, ValueException;
    }

    public String text() {
        return new String(bytes, start, length, UTF_8);
    }
}
