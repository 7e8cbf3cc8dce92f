package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.sink.table.Provenance;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableColumn;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Compares an emptied table with a new table for its next rows.
 *
 * @param made the columns that the sink has made, with the fields for them
 * @param key that of a new table
 * @param isOutdated whether the table has another key, or a column without a field
 */
record ClearedTable(Map<TableColumn, Column> made, List<Column> key, boolean isOutdated) {

    static ClearedTable of(Catalog.Table table, Shape fresh, Predicate<TableColumn> isMade) {
        Map<String, Column> wanted = new HashMap<>();
        fresh.inputs().forEach(input -> wanted.put(input.column().name(), input.column()));
        fresh.groups()
                .forEach(name -> wanted.computeIfPresent(name, (same, group) -> new Column(name, group.type(), false)));
        List<Column> key = wanted.values().stream().filter(Column::key).toList();
        // The first rows may be too few to show that a field repeats the key.
        boolean isKeyKnown = key.stream().allMatch(part -> fresh.order().contains(part.name()));
        boolean isOutdated = key.size() != table.primaryKey().size();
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
        return new ClearedTable(made, key, isOutdated);
    }

    /** Returns the declaration for each column that needs another kind of type, unless its type comes from its source's SQL. */
    Map<TableColumn, String> otherTypes(Provenance from, SqlTypes types) {
        Map<TableColumn, String> declarations = new LinkedHashMap<>();
        made.forEach((column, field) -> {
            String declaration = from.ownColumn(field.name()) != null ? null : types.declaration(field, key);
            if (declaration != null && differs(types.existing(declaration).kind(), column.type(), types)) {
                declarations.put(column, declaration);
            }
        });
        return declarations;
    }

    /** A catalog may name a type otherwise than its declaration. */
    private static boolean differs(ColumnType.Kind declared, ColumnType present, SqlTypes types) {
        return declared == ColumnType.Kind.JSON
                ? !types.holdsDocuments(present)
                : declared != ColumnType.Kind.OTHER && declared != present.kind();
    }
}
