package dev.millrace.streams.record.json;

import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Reads the value that starts at a parser's current token, and leaves the parser at its last token. */
@FunctionalInterface
interface JsonReader {

    @Nullable
    Object read(JsonParser json) throws IOException;
}
