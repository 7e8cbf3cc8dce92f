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
 * Compares an existing table with the table that the sink would create for new rows, to decide whether the existing table must be rebuilt.
 *
 * @param made the existing columns that the sink has made, each mapped to the field of the new rows that fills it
 * @param key the primary key that a new table would have
 * @param isOutdated whether the existing table has another key, lacks a column for a field, or has a column that the sink has made and no field fills
 */
record TableComparison(Map<TableColumn, Column> made, List<Column> key, boolean isOutdated) {

    static TableComparison of(Catalog.Table table, Shape fresh, Predicate<TableColumn> isMade) {
        Map<String, Column> wanted = new HashMap<>();
        fresh.inputs().forEach(input -> wanted.put(input.column().name(), input.column()));
        fresh.groups()
                .forEach(name -> wanted.computeIfPresent(name, (same, group) -> new Column(name, group.type(), false)));
        List<Column> key = wanted.values().stream().filter(Column::key).toList();
        // The key's columns count as known only if each is also a field of the value. If one is not, the first rows may
        // just have been too few to show which field repeats the key. Then only the number of key columns is compared.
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

    /** Returns whether a column needs another type. It compares kinds, since a catalog may name a type differently. A wider type of the same kind is fine. */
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
