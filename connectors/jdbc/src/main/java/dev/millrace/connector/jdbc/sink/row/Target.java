package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import java.util.List;

/**
 * A table, and those of its columns that a row writes.
 *
 * @param columns the key's columns, followed by the others
 * @param keys the number of the key's columns; 0 if the rows are written without a key
 * @param isSearched whether the sink must search for each row by its key, since it can't rely on a unique key; see {@code Tables.isSearched}
 * @param hasDeclaredKey whether the user has declared the key, in place of the row ids that a query generates; see {@code RowIds}
 */
public record Target(
        Catalog.Table definition, List<TableColumn> columns, int keys, boolean isSearched, boolean hasDeclaredKey) {

    public Target(Catalog.Table definition, List<TableColumn> columns, int keys) {
        this(definition, columns, keys, false, false);
    }

    Target with(List<TableColumn> others) {
        return new Target(definition, others, keys, isSearched, hasDeclaredKey);
    }

    public TableName table() {
        return definition.name();
    }

    public List<String> names() {
        return Dialect.names(columns);
    }

    public List<TableColumn> keyColumns() {
        return columns.subList(0, keys);
    }

    public List<TableColumn> otherColumns() {
        return columns.subList(keys, columns.size());
    }

    /** Returns the columns that identify a row: this target's key columns, or the table's primary key if {@code keys} is 0. Empty if there are neither. */
    public List<String> identity() {
        return keys > 0 ? Dialect.names(keyColumns()) : definition.primaryKey();
    }

    /** Returns the position of a column, or -1. */
    public int indexOf(String column) {
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).name().equals(column)) {
                return i;
            }
        }
        return -1;
    }
}
