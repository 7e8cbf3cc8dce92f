package dev.millrace.schemas.registry.avro;

import java.util.StringJoiner;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility.SchemaIncompatibilityType;
import org.jspecify.annotations.Nullable;

/**
 * A place where a reader's schema can't read a writer's.
 *
 * @param path null at the top of the schema
 * @param detail the missing symbol, or the second name of an ambiguous field
 */
record Mismatch(SchemaIncompatibilityType type, @Nullable Path path, Schema reader, Schema writer, String detail) {

    /** The names of the fields that lead to the place. Linked, since many mismatches share their ends. */
    record Path(String field, @Nullable Path rest) {}

    static Mismatch of(SchemaIncompatibilityType type, Schema reader, Schema writer) {
        return new Mismatch(type, null, reader, writer, "");
    }

    Mismatch inField(String field) {
        return new Mismatch(type, new Path(field, path), reader, writer, detail);
    }

    /** Returns a clause for the user. It ends with Avro's name for the mismatch, which tools look for. */
    String describe() {
        String problem = switch (type) {
            case READER_FIELD_MISSING_DEFAULT_VALUE -> "is not written and has no default";
            case MISSING_ENUM_SYMBOLS -> "lacks the symbol " + detail + ", and the enum has no default";
            case MISSING_UNION_BRANCH -> "has no branch for " + writer.getFullName();
            case FIXED_SIZE_MISMATCH ->
                "is written with " + writer.getFixedSize() + " bytes and read with " + reader.getFixedSize();
            case NAME_MISMATCH, TYPE_MISMATCH ->
                detail.isEmpty()
                        ? "is written as " + writer.getFullName() + " and read as " + reader.getFullName()
                        : "matches a second written field by its alias " + detail;
        };
        return place() + " " + problem + " (" + type + ")";
    }

    private String place() {
        var fields = new StringJoiner(".", "field '", "'").setEmptyValue("the value");
        for (Path step = path; step != null; step = step.rest()) {
            fields.add(step.field());
        }
        return fields.toString();
    }
}
