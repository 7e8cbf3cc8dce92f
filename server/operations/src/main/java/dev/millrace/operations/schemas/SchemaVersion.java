package dev.millrace.operations.schemas;

import java.util.List;

/**
 * A version of a subject.
 *
 * @param type {@code AVRO}, {@code JSON} or {@code PROTOBUF}
 * @param schema its text, indented if it is JSON
 * @param fields empty unless it is an Avro record
 */
public record SchemaVersion(
        String subject,
        int version,
        int id,
        String type,
        String schema,
        List<Reference> references,
        List<SchemaField> fields) {

    /** A type that a version of another subject defines. */
    public record Reference(String name, String subject, int version) {}
}
