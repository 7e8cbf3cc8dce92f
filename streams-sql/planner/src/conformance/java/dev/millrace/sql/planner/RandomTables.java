package dev.millrace.sql.planner;

import static java.util.stream.Collectors.joining;

import dev.millrace.sql.plan.Table;
import dev.millrace.sql.planner.RandomExpressions.Type;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Four small tables that change at random. Few values make many duplicates, nulls and partners. */
final class RandomTables {

    record Field(String name, String sqlType, Type type, String values) {}

    static final List<Field> COLUMNS = List.of(
            new Field("id", "int", Type.INTEGER, "0 1 2 3"),
            new Field("part", "smallint", Type.INTEGER, "0 1"),
            new Field("big", "bigint", Type.INTEGER, "-1 0 1 2 3"),
            new Field("n", "numeric", Type.NUMERIC, "0 1 1.0 1.00 1.5 2.000 -0.25"),
            new Field("price", "numeric(6,2)", Type.NUMERIC, "0 1 1.5 2 -0.25"),
            new Field("x", "float8", Type.FLOAT, "0 -0 1 1.5 -2.25 NaN"),
            new Field("s", "text", Type.TEXT, "a b ab B é "),
            new Field("f", "bool", Type.BOOLEAN, "t f"),
            new Field("d", "date", Type.DATE, "2024-02-29 2024-03-01 1999-12-31"),
            new Field("tags", "int[]", Type.ARRAY, "{} {1} {1,2} {2,2,NULL} {3,0}"));

    private static final String DEFINITION =
            COLUMNS.stream().map(column -> column.name + " " + column.sqlType).collect(joining(", "));

    static final Tables TABLES = new Tables()
            .with("keyed", DEFINITION, true, "id")
            .with("paired", DEFINITION, true, "id", "part")
            .with("keyless", DEFINITION, true)
            .with("events", DEFINITION, false);

    static final int FEW_ROWS = 8;

    final int rowsMax;

    private final Random random;
    private final Map<String, Map<Long, Map<String, String>>> rows = new TreeMap<>();

    RandomTables(Random random) {
        this(random, FEW_ROWS);
    }

    RandomTables(Random random, int rowsMax) {
        this.rowsMax = rowsMax;
        this.random = random;
        TABLES.names().forEach(name -> rows.put(name, new TreeMap<>()));
    }

    static String creation() {
        return TABLES.names().stream()
                .map(TABLES::table)
                .map(table -> "CREATE TABLE %s (%s%s);"
                        .formatted(
                                table.name(),
                                DEFINITION,
                                table.key().isEmpty() ? "" : ", PRIMARY KEY (" + String.join(", ", table.key()) + ")"))
                .collect(joining());
    }

    /** Inserts, updates or deletes one row. */
    void change(QueryDriver query) {
        Table table = TABLES.table(TABLES.names().get(random.nextInt(rows.size())));
        Map<Long, Map<String, String>> present = rows.get(table.name());
        long id = table.changing() ? random.nextInt(rowsMax) : present.size();
        if (table.changing() && random.nextInt(4) == 0) {
            present.remove(id);
            query.delete(table.name(), id);
        } else if (id < rowsMax) {
            // An update of a few columns, or a near copy of another row.
            Map<String, String> row = new LinkedHashMap<>(
                    present.getOrDefault(random.nextBoolean() ? id : random.nextInt(rowsMax), Map.of()));
            int share = random.nextInt(COLUMNS.size());
            COLUMNS.stream()
                    .filter(column -> !row.containsKey(column.name) || random.nextInt(COLUMNS.size()) < share)
                    .forEach(column -> row.put(column.name, anyValue(column)));
            if (!table.key().isEmpty()) {
                row.put("id", String.valueOf(id / table.key().size()));
                row.put("part", String.valueOf(id % 2));
            }
            present.put(id, row);
            var values = new HashMap<String, Object>();
            table.columns()
                    .forEach(column -> values.put(column.name(), Tables.value(row.get(column.name()), column.type())));
            query.put(table.name(), id, values);
        }
    }

    private String anyValue(Field column) {
        String[] values = column.values.split(" ", -1);
        return random.nextInt(6) == 0 ? null : values[random.nextInt(values.length)];
    }

    /** Returns statements that give a database the present rows. */
    String asSql() {
        var sql = new StringBuilder();
        rows.forEach((table, present) -> {
            sql.append("DELETE FROM ").append(table).append(";\n");
            present.values()
                    .forEach(row -> sql.append(row.values().stream()
                            .map(Peer::literal)
                            .collect(joining(", ", "INSERT INTO " + table + " VALUES (", ");\n"))));
        });
        return sql.toString();
    }
}
