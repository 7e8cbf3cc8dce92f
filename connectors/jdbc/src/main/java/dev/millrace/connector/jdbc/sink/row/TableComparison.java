package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.sink.table.Provenance;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.rows.table.ColumnDefinition;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Compares a table whose rows all go with a new table for its next rows.
 *
 * @param made the columns that the sink has made, with the fields for them
 * @param key that of a new table
 * @param isOutdated whether the table has another key, a column without a field, or the reverse
 */
record TableComparison(Map<TableColumn, Column> made, List<Column> key, boolean isOutdated) {

    static TableComparison of(Catalog.Table table, Shape fresh, Predicate<TableColumn> isMade) {
        Map<String, Column> wanted = new HashMap<>();
        fresh.inputs().forEach(input -> wanted.put(input.column().name(), input.column()));
        fresh.groups()
                .forEach(name -> wanted.computeIfPresent(name, (same, group) -> new Column(name, group.type(), false)));
        List<Column> key = wanted.values().stream().filter(Column::key).toList();
        // The first rows may be too few to show that a field repeats the key.
        boolean isKeyKnown = key.stream().allMatch(part -> fresh.order().contains(part.name()));
        boolean isOutdated = key.size() != table.primaryKey().size()
                || fresh.order().stream().anyMatch(name -> wanted.containsKey(name) && table.column(name) == null);
        Map<TableColumn, Column> made = new LinkedHashMap<>();
        for (TableColumn column :
                table.columns().values().stream().filter(isMade).toList()) {
            Column field = wanted.get(Catalog.match(column.name(), wanted.keySet()));
            if (field == null || (isKeyKnown && field.key() != column.primaryKey())) {
                isOutdated = true;
            } else {
                made.put(column, field);
            }
        }
        return new TableComparison(made, key, isOutdated);
    }

    /** Returns whether the table is outdated, or a column needs another type. */
    boolean differs(Provenance from, SqlTypes types) {
        return isOutdated
                || made.entrySet().stream().anyMatch(column -> {
                    ColumnDefinition own = from.ownColumn(column.getValue().name());
                    String declaration = own != null ? own.type() : types.declaration(column.getValue(), key);
                    return differs(types.existing(declaration), column.getKey().type(), types);
                });
    }

    /** A catalog may name a type otherwise than its declaration. A column that has grown stays. */
    private static boolean differs(ColumnType declared, ColumnType present, SqlTypes types) {
        return switch (declared.kind()) {
            case JSON -> !types.holdsDocuments(present);
            case UUID, OTHER -> false;
            case WHOLE_NUMBER, DECIMAL ->
                declared.kind() != present.kind()
                        || declared.scale() > present.scale()
                        || (present.size() > 0 && declared.size() > present.size());
            default -> declared.kind() != present.kind();
        };
    }
}
