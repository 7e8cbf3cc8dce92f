package dev.millrace.examples;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/** Draws statements and changes of tables for PostgreSQL, MariaDB or MySQL. A seed decides their order. One thread at a time. */
final class Workload {

    /** Enough for a kill within the first load. */
    static final int ARCHIVE_ROWS = 100_000;

    static final String KEYLESS = "visits";

    private static final int IDS = 200;
    private static final int SHAPES_MAX = 6;

    private final Random random;
    private final boolean postgres;
    private final Consumer<String> journal;

    /** The tables that get other columns, with the added ones. Those of numbers begin with n, and those of texts with t. */
    private final Map<String, List<String>> shapes = new TreeMap<>();

    private final int stepsPerChange;
    private final List<Runnable> nextChanges = new ArrayList<>();
    private Handle source;
    private int serial = IDS;
    private boolean attached = true;
    private int steps;

    /** Creates the tables. The journal gets each statement. */
    Workload(String url, long seed, int stepsPerChange, Consumer<String> journal) {
        this.random = new Random(seed);
        this.postgres = url.startsWith("jdbc:postgresql:");
        this.stepsPerChange = stepsPerChange;
        this.journal = journal;
        Jdbi.create(url).useHandle(this::create);
    }

    private void create(Handle handle) {
        source = handle;
        run("CREATE TABLE archive (id int PRIMARY KEY, amount int, note varchar(40))");
        run("INSERT INTO archive VALUES (1, 0, 'Mühle 水車')");
        for (int rows = 1; rows < ARCHIVE_ROWS; rows *= 2) {
            run("INSERT INTO archive SELECT id + %d, id, note FROM archive WHERE id <= %d", rows, ARCHIVE_ROWS - rows);
        }
        Transfers.create(source);
        run("CREATE TABLE ticks (id int PRIMARY KEY, tick int); INSERT INTO ticks VALUES (1, 0)");
        run("CREATE TABLE documents (id int PRIMARY KEY, amount int, body text)");
        run("CREATE TABLE customers (id int PRIMARY KEY, amount int)");
        run("CREATE TABLE orders (id int PRIMARY KEY, amount int, customer int,"
                + " FOREIGN KEY (customer) REFERENCES customers (id) ON DELETE CASCADE ON UPDATE CASCADE)");
        run("CREATE TABLE visits (id int, amount int)");
        String events = "CREATE TABLE events (id int PRIMARY KEY, amount int) PARTITION BY RANGE (id)";
        if (postgres) {
            run(events);
            run("CREATE TABLE events_low PARTITION OF events DEFAULT");
            run("CREATE TABLE events_high PARTITION OF events FOR VALUES FROM (0) TO (MAXVALUE)");
        } else {
            run(events + " (PARTITION low VALUES LESS THAN (0), PARTITION high VALUES LESS THAN MAXVALUE)");
            run("CREATE TABLE events_high (id int PRIMARY KEY, amount int)");
        }
        List.of("customers", "events", KEYLESS, KEYLESS).forEach(this::fill);
        run("INSERT INTO orders SELECT id, amount, id FROM customers");
        IntStream.rangeClosed(1, IDS).forEach(this::putDocument);
        createShape("shape_0");
        createShape("shape_1");
    }

    /** Returns the tables that a mirror has to have. */
    List<String> tables() {
        List<String> tables =
                new ArrayList<>(List.of("ticks", "archive", "documents", "customers", "orders", "events", KEYLESS));
        tables.addAll(Transfers.TABLES);
        tables.addAll(shapes.keySet());
        if (!postgres || !attached) {
            tables.add("events_high");
        }
        return tables;
    }

    void step(Handle handle) {
        source = handle;
        run("UPDATE ticks SET tick = tick + 1");
        if (++steps % stepsPerChange == 0) {
            changeTables();
            return;
        }
        run("BEGIN");
        for (int left = random.nextInt(4); left >= 0; left--) {
            changeRows();
        }
        if (random.nextInt(4) == 0) {
            run("SAVEPOINT attempt");
            changeRows();
            run(pick("ROLLBACK TO", "RELEASE") + " SAVEPOINT attempt");
        }
        run(random.nextInt(8) == 0 ? "ROLLBACK" : "COMMIT");
    }

    /** A row has its id or the negative of it, so that a change of a key meets no other row. */
    private void changeRows() {
        String table =
                pick("archive", "documents", "documents", "customers", "orders", "events", KEYLESS, shape(), shape());
        int id = 1 + random.nextInt(table.equals("archive") ? ARCHIVE_ROWS : IDS);
        switch (random.nextInt(10)) {
            case 0, 1, 2 -> put(table, id);
            case 3 -> run("DELETE FROM %s WHERE %s", table, row(id));
            case 4, 5 -> run("UPDATE %s SET id = -id WHERE %s", table, row(id));
            case 6 ->
                run(
                        "UPDATE %s SET amount = amount + 1 WHERE id BETWEEN %d AND %d",
                        table, id, id + (table.equals("archive") ? 500 : 30));
            default -> {
                List<String> columns = new ArrayList<>(shapes.getOrDefault(table, List.of()));
                columns.add("amount");
                String column = pick(columns);
                run(
                        "UPDATE %s SET %s = %s WHERE %s",
                        table, column, random.nextInt(8) == 0 ? "NULL" : value(column), row(id));
            }
        }
    }

    private void put(String table, int id) {
        if (!table.equals(KEYLESS)) {
            run("DELETE FROM %s WHERE %s", table, row(id));
        }
        switch (table) {
            case "documents" -> putDocument(id);
            case "orders" ->
                run("INSERT INTO orders SELECT %d, 0, id FROM customers WHERE %s", id, row(1 + random.nextInt(IDS)));
            default -> run("INSERT INTO %s (id, amount) VALUES (%d, %d)", table, id, random.nextInt(3));
        }
    }

    /** PostgreSQL can't compress this text, so it stores it outside the row, and logs it only when it changes. */
    private void putDocument(int id) {
        byte[] body = new byte[3_000];
        random.nextBytes(body);
        run(
                "INSERT INTO documents VALUES (%d, 0, '%s')",
                id, Base64.getEncoder().encodeToString(body));
    }

    /** Each kind comes once before any comes again, so that a short run has many. */
    private void changeTables() {
        if (nextChanges.isEmpty()) {
            nextChanges.addAll(List.of(
                    () -> addColumn(shape(), pick("n", "t") + serial++),
                    this::dropColumn,
                    this::renameColumn,
                    this::widenColumn,
                    this::rewriteColumn,
                    () -> createShape("shape_" + Math.min(shapes.size(), SHAPES_MAX - 1)),
                    () -> createShape(shape()),
                    this::truncate,
                    this::movePartition));
            Collections.shuffle(nextChanges, random);
        }
        nextChanges.remove(0).run();
    }

    private void createShape(String table) {
        run("DROP TABLE IF EXISTS %1$s; CREATE TABLE %1$s (id int PRIMARY KEY, amount int)", table);
        shapes.put(table, new ArrayList<>());
        fill(table);
        addColumn(table, "n" + serial++);
        addColumn(table, "t" + serial++);
    }

    private void fill(String table) {
        run(
                "INSERT INTO %s (id, amount) SELECT id, amount FROM archive WHERE id BETWEEN %d AND %d",
                table, 1 + random.nextInt(IDS / 2), IDS);
    }

    private void addColumn(String table, String column) {
        run(
                "ALTER TABLE %s ADD COLUMN %s %s DEFAULT %s",
                table, column, column.startsWith("t") ? "varchar(100)" : "int", value(column));
        shapes.get(table).add(column);
    }

    /** Returns a column of numbers or texts, which it adds if the table has none. */
    private String column(String table, String kind) {
        if (shapes.get(table).stream().noneMatch(name -> name.startsWith(kind))) {
            addColumn(table, kind + serial++);
        }
        return pick(
                shapes.get(table).stream().filter(name -> name.startsWith(kind)).toList());
    }

    /** A column that comes back under its name leaves the table's description as it was. */
    private void dropColumn() {
        String table = shape();
        String column = column(table, pick("n", "t"));
        run("ALTER TABLE %s DROP COLUMN %s", table, column);
        shapes.get(table).remove(column);
        if (random.nextInt(3) == 0) {
            addColumn(table, column);
        }
    }

    private void renameColumn() {
        String table = shape();
        String column = column(table, pick("n", "t"));
        String renamed = column.substring(0, 1) + serial++;
        run("ALTER TABLE %s RENAME COLUMN %s TO %s", table, column, renamed);
        Collections.replaceAll(shapes.get(table), column, renamed);
    }

    private void widenColumn() {
        String table = shape();
        String column = column(table, "t");
        int length = serial++;
        run(
                postgres ? "ALTER TABLE %s ALTER %s TYPE varchar(%d)" : "ALTER TABLE %s MODIFY %s varchar(%d)",
                table,
                column,
                length);
        run("UPDATE %s SET %s = repeat('w', %d) WHERE id > %d", table, column, length, IDS - 10);
    }

    private void rewriteColumn() {
        String table = shape();
        String column = column(table, "n");
        run(
                postgres ? "ALTER TABLE %1$s ALTER %2$s TYPE %3$s USING %2$s + 1.25" : "ALTER TABLE %s MODIFY %s %s",
                table,
                column,
                pick("bigint", "decimal(20, 2)"));
        run("UPDATE %s SET %s = 5000000000.75 WHERE id > %d", table, column, IDS - 10);
    }

    private void truncate() {
        String table = pick(shape(), "events", KEYLESS);
        run("TRUNCATE TABLE %s", table);
        fill(table);
    }

    /** Rows enter and leave a table without a record of them in the log. */
    private void movePartition() {
        if (!postgres) {
            run("DELETE FROM events WHERE -id IN (SELECT id FROM events_high)");
            run("ALTER TABLE events EXCHANGE PARTITION high WITH TABLE events_high");
        } else if (attached) {
            run("ALTER TABLE events DETACH PARTITION events_high; UPDATE events_high SET amount = amount + 1");
        } else {
            run("DELETE FROM events WHERE id > 0 OR -id IN (SELECT id FROM events_high)");
            run("ALTER TABLE events ATTACH PARTITION events_high FOR VALUES FROM (0) TO (MAXVALUE)");
        }
        attached = !attached;
    }

    private String value(String column) {
        return (column.startsWith("t") ? "'ü %d'" : "%d").formatted(random.nextInt(1_000));
    }

    private static String row(int id) {
        return "id IN (%1$d, -%1$d)".formatted(id);
    }

    private String shape() {
        return pick(List.copyOf(shapes.keySet()));
    }

    private String pick(String... choices) {
        return pick(List.of(choices));
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void run(String statements, Object... arguments) {
        for (String sql : statements.formatted(arguments).split("; ")) {
            journal.accept(sql);
            try (var statement = source.getConnection().createStatement()) {
                statement.execute(sql);
            } catch (SQLException e) {
                throw new AssertionError("the source refuses " + sql, e);
            }
        }
    }
}
