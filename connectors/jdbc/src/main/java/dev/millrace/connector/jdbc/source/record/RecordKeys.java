package dev.millrace.connector.jdbc.source.record;

import dev.millrace.rows.connect.DefinedTable;
import java.util.List;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Takes a record's key from its value: none, the value of one field, or a struct of several. */
final class RecordKeys {

    private final List<String> fields;
    private @Nullable Schema valueSchema;
    private @Nullable Schema keySchema;

    RecordKeys(List<String> fields) {
        this.fields = fields;
    }

    /** Returns the schema of the keys of such rows; null if they have none. */
    @Nullable
    Schema schemaFor(Schema rows) {
        SchemaBuilder struct = SchemaBuilder.struct();
        fields.forEach(field -> struct.field(
                field, DefinedTable.withoutDefinition(rows.field(field).schema())));
        return fields.isEmpty()
                ? null
                : fields.size() == 1 ? struct.fields().get(0).schema() : struct.build();
    }

    SchemaAndValue of(Struct value) {
        if (fields.isEmpty()) {
            return SchemaAndValue.NULL;
        }
        if (!value.schema().equals(valueSchema)) {
            valueSchema = value.schema();
            keySchema = schemaFor(valueSchema);
        }
        if (fields.size() == 1) {
            return new SchemaAndValue(keySchema, value.get(fields.get(0)));
        }
        Struct key = new Struct(keySchema);
        for (String field : fields) {
            key.put(field, value.get(field));
        }
        return new SchemaAndValue(keySchema, key);
    }
}
