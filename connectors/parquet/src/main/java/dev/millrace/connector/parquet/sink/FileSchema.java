package dev.millrace.connector.parquet.sink;

import dev.millrace.connector.parquet.type.DecimalTypes;
import dev.millrace.connector.parquet.type.ScalarTypes;
import dev.millrace.connector.parquet.type.StoredType;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.type.ValueType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.parquet.hadoop.metadata.FileMetaData;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/** The columns of a file. Immutable. */
final class FileSchema {

    /** Null for the columns of an existing file. */
    private final @Nullable Schema struct;

    private final @Nullable DecimalTypes decimals;
    private final List<String> names;
    private final List<Column> columns = new ArrayList<>();
    private final Map<String, String> hints = new HashMap<>();
    private final MessageType message;

    /** @param allOptional whether any field of the struct may be missing */
    FileSchema(Schema struct, boolean allOptional, DecimalTypes decimals) {
        this.struct = struct;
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
        names = struct.fields().stream().map(Field::name).toList();
    }

    /** Takes the columns of an existing file, which encode its physical values. */
    FileSchema(FileMetaData footer) {
        struct = null;
        decimals = null;
        hints.putAll(footer.getKeyValueMetaData());
        hints.keySet().removeIf(key -> !key.startsWith(StoredType.HINT_PREFIX));
        footer.getSchema().getFields().forEach(field -> columns.add(existing("", field)));
        message = new MessageType("record", footer.getSchema().getFields());
        names = message.getFields().stream().map(Type::getName).toList();
    }

    private Column existing(String parent, Type type) {
        String path = parent + type.getName();
        LogicalTypeAnnotation annotation = type.getLogicalTypeAnnotation();
        if (type.isPrimitive()) {
            return new Column.Scalar(
                    type,
                    new StoredType(
                            type.asPrimitiveType().getPrimitiveTypeName(),
                            annotation,
                            StoredType.hintIn(hints, path),
                            value -> value));
        }
        List<Column> fields = type.asGroupType().getFields().stream()
                .map(field -> existing(path + ".", field))
                .toList();
        return annotation != null && fields.size() == 1 && fields.get(0) instanceof Column.Group entries
                ? new Column.Repeated(type.getName(), type.getRepetition(), annotation, entries)
                : new Column.Group(type.getName(), type.getRepetition(), fields);
    }

    /** Returns the fields whose values an encoder's columns take. */
    List<Field> fields() {
        return Objects.requireNonNull(struct).fields();
    }

    List<String> names() {
        return names;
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
    @SuppressWarnings("ReferenceEquality")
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
        StoredType stored = ScalarTypes.stored(schema, Objects.requireNonNull(decimals));
        if (stored.hint() != null) {
            hints.put(StoredType.HINT_PREFIX + path, stored.hint().schemaName());
        }
        return new Column.Scalar(stored.column(name, repetition), stored);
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
