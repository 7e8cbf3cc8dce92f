package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import java.util.List;

/**
 * A table, and the columns of it that some rows write. All rows of one shape share one instance.
 *
 * @param columns keys first
 * @param keys the number of columns that the settings make the key
 * @param isSearched whether the table has no unique key on those columns that an upsert can use
 * @param hasDeclaredKey whether those columns replace the row ids of a query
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

    /** Returns the columns that identify a row: the key of the settings, else that of the table. Empty without one. */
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
