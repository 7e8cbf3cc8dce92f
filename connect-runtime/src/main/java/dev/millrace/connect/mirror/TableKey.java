package dev.millrace.connect.mirror;

import dev.millrace.rows.Printable;
import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.connect.KeyColumn;
import java.util.List;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;

/**
 * The key of a table's rows, as a topic's offset keeps it.
 *
 * @param columns empty if they are not known
 * @param others for a key of one column, a hash of the other columns' names; else empty
 */
record TableKey(String columns, String others) {

    static TableKey of(SourceRecord row) {
        String column = KeyColumn.of(row);
        if (column == null) {
            return new TableKey(
                    row.key() == null
                            ? "none"
                            : Fields.areIn(row.key()) ? Fields.names(row.key()).toString() : "one value",
                    "");
        }
        List<String> names =
                row.value() != null && Fields.areIn(row.value()) ? List.copyOf(Fields.names(row.value())) : List.of();
        int others =
                names.stream().filter(name -> !name.equals(column)).toList().hashCode();
        return new TableKey("[" + column + "]", names.contains(column) ? Integer.toHexString(others) : "");
    }

    /** Allows a new name for the key's column. With another key, all rows would be deleted, and the targets would refuse the new ones. */
    void requireSame(TableKey next, String topic) {
        boolean isRenamed = !others.isEmpty() && others.equals(next.others);
        if (!columns.isEmpty() && !columns.equals(next.columns) && !isRenamed) {
            throw new ConnectException(
                    Printable.line("The key of " + topic + " has changed from " + columns + " to " + next.columns
                            + "; restore it, or drop the targets' tables and start again from nothing (--fresh)"));
        }
    }
}
