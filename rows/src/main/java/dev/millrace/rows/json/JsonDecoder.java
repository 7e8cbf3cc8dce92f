package dev.millrace.rows.json;

import com.fasterxml.jackson.core.JsonParser;
import dev.millrace.rows.ValueException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Reads the value that starts at a parser's current token, and leaves the parser at its last token. */
@FunctionalInterface
public interface JsonDecoder {
    @Nullable
    Object read(JsonParser json) throws IOException, ValueException;
}
