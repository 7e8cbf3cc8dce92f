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
        // The new key's columns are compared by name if all of them are fields of the record's value. Otherwise just
        // their number is compared: the names are uncertain, since the first rows may have been too few to show which
        // field equals the key.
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

    /**
     * Returns whether a column of the type {@code present} must be changed to the type {@code declared}. It compares the kinds of the types and not their
     * names, since a catalog may report a type under another name. A column that is wider than needed, and of the same kind, can stay.
     */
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
