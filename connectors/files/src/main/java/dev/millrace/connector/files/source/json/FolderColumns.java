package dev.millrace.connector.files.source.json;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Adds the fields of a file's folders to its records, unless these have them. One thread at a time. */
final class FolderColumns {
    private final Map<String, @Nullable String> fields;

    /** The schema of the last record, and that with the added fields. */
    private @Nullable Schema own;

    private Schema extended = SchemaBuilder.struct().build();

    FolderColumns(Map<String, @Nullable String> fields) {
        this.fields = fields;
    }

    @SuppressWarnings("ReferenceEquality")
    Struct addTo(Struct row) {
        if (fields.isEmpty()) {
            return row;
        }
        if (row.schema() != own) {
            own = row.schema();
            extended = extend(own, fields.keySet());
        }
        Struct whole = new Struct(extended);
        for (Field field : extended.fields()) {
            Object value = field.index() < row.schema().fields().size() ? row.get(field) : null;
            // Other files may have given the records a field of this name.
            whole.put(
                    field,
                    value == null && field.schema().equals(Schema.OPTIONAL_STRING_SCHEMA)
                            ? fields.get(field.name())
                            : value);
        }
        return whole;
    }

    static Schema extend(Schema row, Set<String> names) {
        SchemaBuilder struct = SchemaBuilder.struct();
        row.fields().forEach(field -> struct.field(field.name(), field.schema()));
        names.stream()
                .filter(name ->
                        row.fields().stream().noneMatch(field -> field.name().equalsIgnoreCase(name)))
                .forEach(name -> struct.field(name, Schema.OPTIONAL_STRING_SCHEMA));
        return struct.build();
    }
}
