package dev.millrace.connector.files.sink.parquet;

import dev.millrace.connector.files.parquet.DecimalTypes;
import dev.millrace.connector.files.parquet.ScalarTypes;
import dev.millrace.connector.files.parquet.StoredType;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.type.ValueType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.Type;

/** The columns of a file. Immutable. */
final class FileSchema {

    private final DecimalTypes decimals;
    private final List<Column> columns = new ArrayList<>();
    private final Map<String, String> hints = new HashMap<>();
    private final MessageType message;

    /** @param allOptional whether any field of the struct may be missing */
    FileSchema(Schema struct, boolean allOptional, DecimalTypes decimals) {
        this.decimals = decimals;
        for (Field field : struct.fields()) {
            columns.add(column(
                    "",
                    field.name(),
                    field.schema(),
                    allOptional || field.schema().isOptional(),
                    new ArrayList<>()));
        }
        message = new MessageType("record", Column.types(columns));
    }

    List<Column> columns() {
        return columns;
    }

    MessageType message() {
        return message;
    }

    Map<String, String> hints() {
        return hints;
    }

    /** Parquet has neither empty nor recursive groups, so such structs become JSON. */
    private Column column(String parent, String name, Schema schema, boolean isOptional, List<Schema> enclosing) {
        Type.Repetition repetition = isOptional ? Type.Repetition.OPTIONAL : Type.Repetition.REQUIRED;
        String path = parent + name;
        ValueType type = ConnectTypes.valueType(schema);
        if (type == ValueType.ARRAY) {
            List<Column> entry = List.of(child(path + ".list.", "element", schema.valueSchema(), enclosing));
            return new Column.Repeated(
                    name,
                    repetition,
                    LogicalTypeAnnotation.listType(),
                    new Column.Group("list", Type.Repetition.REPEATED, entry));
        }
        if (type == ValueType.MAP) {
            List<Column> entry = List.of(
                    column(path + ".key_value.", "key", schema.keySchema(), false, enclosing),
                    child(path + ".key_value.", "value", schema.valueSchema(), enclosing));
            return new Column.Repeated(
                    name,
                    repetition,
                    LogicalTypeAnnotation.mapType(),
                    new Column.Group("key_value", Type.Repetition.REPEATED, entry));
        }
        if (type == ValueType.STRUCT
                && !schema.fields().isEmpty()
                && enclosing.stream().noneMatch(outer -> outer == schema)) {
            enclosing.add(schema);
            List<Column> fields = schema.fields().stream()
                    .map(field -> child(path + ".", field.name(), field.schema(), enclosing))
                    .toList();
            enclosing.remove(enclosing.size() - 1);
            return new Column.Group(name, repetition, fields);
        }
        StoredType stored = ScalarTypes.stored(schema, decimals);
        if (stored.hint() != null) {
            hints.put(StoredType.HINT_PREFIX + path, stored.hint().schemaName());
        }
        return new Column.Scalar(name, repetition, stored);
    }

    private Column child(String parent, String name, Schema schema, List<Schema> enclosing) {
        return column(parent, name, schema, schema.isOptional(), enclosing);
    }

    /** Files with equal columns take the same rows, whatever the names of the records' schemas. */
    @Override
    public boolean equals(Object other) {
        return other == this
                || (other instanceof FileSchema file && message.equals(file.message) && hints.equals(file.hints));
    }

    @Override
    public int hashCode() {
        return message.hashCode();
    }
}
