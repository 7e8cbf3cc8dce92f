package dev.millrace.examples;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/** Changes rows, keys, tables and schemas at random. It has few names, so tables often share one, and names come back. */
final class CatalogWorkload {

    record Table(String schema, String name) {
        @Override
        public String toString() {
            return schema + "." + name;
        }
    }

    private static final List<String> NAMES = List.of("orders", "items", "visits");
    private static final List<String> TENANTS = List.of("north", "south");
    private static final List<String> FURTHER_COLUMNS =
            List.of("", ", note int NOT NULL DEFAULT 7", ", note varchar(9) DEFAULT 'x'");

    private final Handle database;
    private final boolean isPostgres;
    private final List<String> schemas;
    private final Random random;
    private final Consumer<String> journal;
    private int lastValue;

    /** @param journal gets each statement */
    CatalogWorkload(Handle database, String usualSchema, Random random, Consumer<String> journal) {
        this.database = database;
        this.isPostgres = usualSchema.equals("public");
        this.schemas = Stream.concat(Stream.of(usualSchema), TENANTS.stream()).toList();
        this.random = random;
        this.journal = journal;
        // A run refuses a source without tables.
        run("CREATE TABLE anchor (id int PRIMARY KEY)");
        NAMES.forEach(name -> create(new Table(any(schemas), name)));
    }

    List<Table> tables() {
        return database.select("SELECT table_schema, table_name FROM information_schema.tables ORDER BY 1, 2")
                .map((row, context) -> new Table(row.getString(1), row.getString(2)))
                .filter(table -> schemas.contains(table.schema()) && NAMES.contains(table.name()))
                .list();
    }

    /** Makes one change of the catalog, and then changes the rows of each table. */
    void step() {
        List<Table> present = tables();
        Table table = new Table(any(schemas), any(NAMES));
        if (!present.contains(table)) {
            if (present.isEmpty() || random.nextBoolean()) {
                create(table);
            } else {
                rename(any(present), table);
            }
        } else {
            switch (random.nextInt(7)) {
                case 0 -> run("DROP TABLE " + table);
                case 1, 2 -> swap(table, any(present));
                case 3 -> dropSchema(any(TENANTS));
                case 4 -> swapSchemas();
                default -> changeKey(table);
            }
        }
        changeRows();
    }

    void changeRows() {
        for (Table table : tables()) {
            run("DELETE FROM " + table + " WHERE id % 5 = " + random.nextInt(5));
            run("UPDATE " + table + " SET v = " + ++lastValue + " WHERE id % 3 = " + random.nextInt(3));
            String row = "(" + lastValue + ", 0)";
            boolean repeats = keyOf(table).isEmpty() && random.nextInt(4) == 0;
            run("INSERT INTO " + table + " (id, v) VALUES " + row + (repeats ? ", " + row : ""));
        }
    }

    private void create(Table table) {
        run("CREATE SCHEMA IF NOT EXISTS " + table.schema());
        run("CREATE TABLE " + table + " (id int NOT NULL, v int NOT NULL" + any(FURTHER_COLUMNS) + ")");
        if (isPostgres) { // Lets a published table take updates right after it has lost its key.
            run("ALTER TABLE " + table + " REPLICA IDENTITY FULL");
        }
        run("INSERT INTO " + table + " (id, v) VALUES (0, " + ++lastValue + "), (1, 1)");
        if (random.nextInt(4) > 0) {
            changeKey(table);
        }
    }

    private void rename(Table from, Table to) {
        run("CREATE SCHEMA IF NOT EXISTS " + to.schema());
        run(
                isPostgres
                        ? "ALTER TABLE %s RENAME TO moving; ALTER TABLE %s.moving SET SCHEMA %s; ALTER TABLE %3$s.moving RENAME TO %s"
                                .formatted(from, from.schema(), to.schema(), to.name())
                        : "RENAME TABLE " + from + " TO " + to);
    }

    private void swap(Table one, Table other) {
        Table spare = new Table(one.schema(), "spare");
        if (one.equals(other)) {
            run("DROP TABLE " + one);
            create(one);
        } else if (isPostgres || random.nextBoolean()) {
            rename(one, spare);
            rename(other, one);
            rename(spare, other);
        } else {
            run("RENAME TABLE %1$s TO %3$s, %2$s TO %1$s, %3$s TO %2$s".formatted(one, other, spare));
        }
    }

    private void dropSchema(String schema) {
        run("DROP SCHEMA IF EXISTS " + schema + (isPostgres ? " CASCADE" : ""));
    }

    /** MariaDB can't rename a database. */
    private void swapSchemas() {
        if (isPostgres) {
            TENANTS.forEach(schema -> run("CREATE SCHEMA IF NOT EXISTS " + schema));
            run("ALTER SCHEMA north RENAME TO spare");
            run("ALTER SCHEMA south RENAME TO north");
            run("ALTER SCHEMA spare RENAME TO south");
        }
    }

    private void changeKey(Table table) {
        Optional<String> key = keyOf(table);
        if (key.isPresent()) {
            run("ALTER TABLE " + table + (isPostgres ? " DROP CONSTRAINT " + key.get() : " DROP PRIMARY KEY"));
        } else {
            run("DELETE FROM %1$s WHERE id IN (SELECT id FROM %1$s GROUP BY id HAVING count(*) > 1)".formatted(table));
            run("ALTER TABLE %s ADD CONSTRAINT key_%d PRIMARY KEY (%s)"
                    .formatted(table, ++lastValue, any(List.of("id", "id", "id, v"))));
        }
    }

    private Optional<String> keyOf(Table table) {
        return database.select(
                        "SELECT constraint_name FROM information_schema.table_constraints"
                                + " WHERE table_schema = ? AND table_name = ? AND constraint_type = 'PRIMARY KEY'",
                        table.schema(),
                        table.name())
                .mapTo(String.class)
                .findFirst();
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void run(String sql) {
        journal.accept(sql);
        database.execute(sql);
    }
}
