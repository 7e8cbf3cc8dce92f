package dev.millrace.rows.json;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.millrace.rows.ValueException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Writes values as one type of JSON, exactly or not at all. */
@FunctionalInterface
public interface JsonEncoder {
    void write(@Nullable Object value, JsonGenerator json) throws IOException, ValueException;
}
