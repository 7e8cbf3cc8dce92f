package dev.millrace.cli.starter;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.millrace.cli.TextTable;
import dev.millrace.rows.connect.ConnectTypes;
import java.util.List;
import java.util.Locale;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A column, with the name of its type for people.
 *
 * @param fields those of a struct; the elements of a list or a map have the name {@code []}
 */
public record Column(
        String name,
        String type,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Column> fields) {

    private static final String ELEMENTS = "[]";

    /** A schema may contain itself. */
    private static final int DEPTH_MAX = 12;

    /** Returns the columns of rows with this schema; none unless it is a struct. */
    public static List<Column> allOf(@Nullable Schema rows) {
        return rows == null || rows.type() != Schema.Type.STRUCT ? List.of() : fields(rows, 0);
    }

    private static List<Column> fields(Schema schema, int depth) {
        if (depth == DEPTH_MAX || schema.type().isPrimitive() || ConnectTypes.logicalType(schema) != null) {
            return List.of();
        }
        return schema.type() == Schema.Type.STRUCT
                ? schema.fields().stream()
                        .map(field -> of(field.name(), field.schema(), depth))
                        .toList()
                : List.of(of(ELEMENTS, schema.valueSchema(), depth));
    }

    private static Column of(String name, Schema schema, int depth) {
        return new Column(name, type(schema), fields(schema, depth + 1));
    }

    private static String type(Schema schema) {
        String name = schema.name();
        if (name == null || (schema.type() == Schema.Type.STRUCT && ConnectTypes.logicalType(schema) == null)) {
            return schema.type().getName();
        }
        return name.substring(name.lastIndexOf('.') + 1)
                .replaceFirst("^(Iso|Micro|Nano|VariableScale)", "")
                .replaceFirst("^Zoned(.*)", "$1 with zone")
                .toLowerCase(Locale.ROOT);
    }

    /** Returns a table of columns, with a line for each nested field, such as {@code items[].price}. */
    public static List<String> lines(List<Column> columns) {
        var table = new TextTable("COLUMN", "TYPE");
        columns.forEach(column -> column.addTo(table, column.name));
        return table.lines();
    }

    private void addTo(TextTable table, String path) {
        table.add(path, type);
        fields.forEach(field -> field.addTo(table, path + (field.name.equals(ELEMENTS) ? "" : ".") + field.name));
    }
}
