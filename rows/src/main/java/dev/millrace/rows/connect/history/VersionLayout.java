package dev.millrace.rows.connect.history;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.DefinedTable;
import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.table.ColumnDefinition;
import dev.millrace.rows.table.TableDefinition;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** The columns of a history table for one schema of keys and one of values. Immutable. */
final class VersionLayout {
    /** Precedes the name of a source's column that the history needs for itself. */
    private static final String PREFIX = "source_";

    final Schema schema;
    /** The value's fields, sorted by name for hashing. */
    final List<Field> byName;

    final List<String> keyColumns;

    /** The key's fields that the value lacks. They come first. */
    private final List<Field> keyFields;

    private final Schema value;

    /** Takes two structs. */
    VersionLayout(Schema key, Schema value) throws ValueException {
        this.value = value;
        this.byName = VersionHashes.byName(value);
        this.keyColumns =
                key.fields().stream().map(field -> columnOf(field.name())).toList();
        this.keyFields = key.fields().stream()
                .filter(field -> value.field(field.name()) == null)
                .toList();

        // Any column may come and go during a history, so none is required, and no default fills earlier versions.
        SchemaBuilder columns = SchemaBuilder.struct().name(value.name());
        for (Field field :
                Stream.concat(keyFields.stream(), value.fields().stream()).toList()) {
            columns.field(columnOf(field.name()), optional(field.schema()));
        }
        columns.field(History.FROM, History.TIME)
                .field(History.TO, optional(History.TIME))
                .field(History.KEY_HASH, Schema.STRING_SCHEMA)
                .field(History.ROW_HASH, Schema.OPTIONAL_INT64_SCHEMA);
        DefinedTable defined = DefinedTable.in(value);
        this.schema = defined == null ? columns.build() : withTypesOnly(defined).addTo(columns.build());
    }

    private static Schema optional(Schema type) {
        return ConnectTypes.copy(type, true, null, type.parameters());
    }

    private String columnOf(String field) {
        if (!History.COLUMNS.contains(field.toLowerCase(Locale.ROOT))) {
            return field;
        }
        String name = PREFIX + field;
        while (value.field(name) != null) {
            name = PREFIX + name;
        }
        return name;
    }

    private DefinedTable withTypesOnly(DefinedTable defined) {
        Map<String, ColumnDefinition> columns = new LinkedHashMap<>();
        defined.columns()
                .forEach((field, old) -> columns.put(
                        columnOf(field),
                        new ColumnDefinition(
                                columnOf(field),
                                old.type(),
                                old.length(),
                                old.collation(),
                                false,
                                "",
                                "",
                                null,
                                old.userTypes())));
        TableDefinition table = defined.table();
        return new DefinedTable(
                new TableDefinition(
                        table.topic(),
                        table.engine(),
                        table.database(),
                        table.schema(),
                        table.name(),
                        table.options(),
                        List.of()),
                columns);
    }

    /** Returns a row with the source's columns. */
    Struct rowOf(Struct key, Struct values) {
        var row = new Struct(schema);
        Iterator<Field> columns = schema.fields().iterator();
        keyFields.forEach(field -> put(row, columns.next(), Fields.value(key, field)));
        value.fields().forEach(field -> put(row, columns.next(), Fields.value(values, field)));
        return row;
    }

    /** A struct must have exactly its field's schema, which has become optional. */
    private static void put(Struct row, Field column, @Nullable Object value) {
        if (value instanceof Struct nested && !nested.schema().equals(column.schema())) {
            var copy = new Struct(column.schema());
            nested.schema().fields().forEach(field -> copy.put(field, Fields.value(nested, field)));
            row.put(column, copy);
        } else {
            row.put(column, value);
        }
    }
}
