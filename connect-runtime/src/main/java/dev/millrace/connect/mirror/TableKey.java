package dev.millrace.connect.mirror;

import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.connect.KeyColumn;
import dev.millrace.rows.type.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;

/**
 * The key of a table's rows, as a topic's offset keeps it.
 *
 * @param columns empty if they are not known
 * @param types the kinds of the columns' types
 * @param others for a key of one column, a hash of the other columns' names; else empty
 */
record TableKey(String columns, String types, String others) {

    static TableKey of(SourceRecord row) {
        String column = KeyColumn.of(row);
        Schema schema = row.keySchema();
        if (row.key() == null) {
            return new TableKey("none", "", "");
        }
        if (column == null && Fields.areIn(row.key())) {
            List<Field> fields = row.key() instanceof Struct key ? key.schema().fields() : List.of();
            return new TableKey(
                    Fields.names(row.key()).toString(),
                    fields.stream().map(field -> kindOf(field.schema())).collect(Collectors.joining(" ")),
                    "");
        }
        List<String> others = new ArrayList<>(
                row.value() != null && Fields.areIn(row.value()) ? Fields.names(row.value()) : List.of());
        return new TableKey(
                column == null ? "one value" : "[" + column + "]",
                schema == null ? "" : kindOf(schema),
                others.remove(column) ? Integer.toHexString(others.hashCode()) : "");
    }

    /** A target's column grows from one type of numbers to another. */
    private static String kindOf(Schema schema) {
        ValueType type = ConnectTypes.valueType(schema);
        return switch (type) {
            case INT8, INT16, INT32, INT64, FLOAT32, FLOAT64, DECIMAL -> "NUMBER";
            default -> type.name();
        };
    }

    /** Returns whether the next key is another one, and not just renamed. */
    boolean isReplacedBy(TableKey next) {
        boolean hasSameColumns = columns.equals(next.columns) || (!others.isEmpty() && others.equals(next.others));
        return !columns.isEmpty() && !(hasSameColumns && types.equals(next.types));
    }
}
