package dev.millrace.connect.json;

import org.apache.kafka.connect.data.Schema;

/** Compares schemas with one, which is slow. Most records have the schema instance of the record before. Thread-safe. */
final class SchemaMatch {
    private final Schema schema;
    private volatile Schema lastEqual;

    SchemaMatch(Schema schema) {
        this.schema = schema;
        this.lastEqual = schema;
    }

    @SuppressWarnings("ReferenceEquality")
    boolean isFor(Schema other) {
        if (other != schema && other != lastEqual) {
            if (!other.equals(schema)) {
                return false;
            }
            lastEqual = other;
        }
        return true;
    }
}
