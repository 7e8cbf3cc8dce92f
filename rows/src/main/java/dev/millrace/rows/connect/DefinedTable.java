package dev.millrace.rows.connect;

import static dev.millrace.rows.connect.ConnectTypes.parameters;
import static dev.millrace.rows.connect.ConnectTypes.withParameter;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.table.ColumnDefinition;
import dev.millrace.rows.table.RecordJson;
import dev.millrace.rows.table.TableDefinition;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.jspecify.annotations.Nullable;

/**
 * The definitions of a table and its columns. They travel as parameters of the rows' schema, so each row leads to them, whichever
 * records a filter or compaction removes. A field that a transform replaces has no definition.
 *
 * @param columns by the names of their fields
 */
public record DefinedTable(TableDefinition table, Map<String, ColumnDefinition> columns) {

    private static final String TABLE = "millrace.table";
    private static final String COLUMN = "millrace.column";
    private static final String TYPE_NAME = "millrace.type";

    /** Returns the schema of rows with these definitions. */
    public Schema addTo(Schema rows) {
        SchemaBuilder struct = SchemaBuilder.struct().name(rows.name()).parameter(TABLE, RecordJson.write(table));
        for (Field field : rows.fields()) {
            ColumnDefinition column = columns.get(field.name());
            String text = column == null ? null : RecordJson.write(column);
            if (text != null && isStruct(field)) {
                struct.parameter(COLUMN + "." + field.name(), text).field(field.name(), field.schema());
            } else {
                struct.field(field.name(), text == null ? field.schema() : withParameter(field.schema(), COLUMN, text));
            }
        }
        return struct.build();
    }

    /** Returns a field's schema for a key, whose bytes must not change with a column's default. */
    public static Schema withoutDefinition(Schema field) {
        return parameters(field).get(COLUMN) == null ? field : withParameter(field, COLUMN, null);
    }

    /** Gives fields without a definition the source's names for their types. Only a description has those, and no sink uses them. */
    public static Schema withTypeNames(Schema rows, Map<String, String> types) {
        SchemaBuilder struct = SchemaBuilder.struct().name(rows.name()).parameters(parameters(rows));
        for (Field field : rows.fields()) {
            String type = isStruct(field) ? null : types.get(field.name());
            struct.field(field.name(), type == null ? field.schema() : withParameter(field.schema(), TYPE_NAME, type));
        }
        return struct.build();
    }

    /** Returns a field's name from {@link #withTypeNames}, or null. */
    public static @Nullable String typeName(Field field) {
        return parameters(field.schema()).get(TYPE_NAME);
    }

    /**
     * Returns the definitions in a schema of rows; null without any.
     *
     * @throws ValueException when they are damaged
     */
    public static @Nullable DefinedTable in(@Nullable Schema rows) throws ValueException {
        String table = rows == null || rows.type() != Schema.Type.STRUCT
                ? null
                : parameters(rows).get(TABLE);
        if (rows == null || table == null) {
            return null;
        }
        try {
            Map<String, ColumnDefinition> columns = new LinkedHashMap<>();
            for (Field field : rows.fields()) {
                String text = isStruct(field)
                        ? parameters(rows).get(COLUMN + "." + field.name())
                        : parameters(field.schema()).get(COLUMN);
                ColumnDefinition column = text == null ? null : RecordJson.read(text, ColumnDefinition.class);
                if (column != null && column.name().equals(field.name())) {
                    columns.put(field.name(), column);
                }
            }
            return new DefinedTable(RecordJson.read(table, TableDefinition.class), columns);
        } catch (ValueException e) {
            throw new ValueException("has a damaged definition of its table in its schema");
        }
    }

    /** The values of such a field, a decimal with a variable scale, have its schema themselves. Their row's schema has the definition. */
    private static boolean isStruct(Field field) {
        return field.schema().type() == Schema.Type.STRUCT;
    }
}
