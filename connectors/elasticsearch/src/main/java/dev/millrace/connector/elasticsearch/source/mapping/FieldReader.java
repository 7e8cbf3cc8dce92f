package dev.millrace.connector.elasticsearch.source.mapping;

import com.fasterxml.jackson.databind.JsonNode;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** Converts the values of one field. Immutable. */
interface FieldReader {

    Schema schema();

    /**
     * Converts a value. Reports a value that can't be converted, and returns null for it.
     *
     * @param value never JSON's null
     */
    @Nullable
    Object read(JsonNode value, Findings findings);
}
