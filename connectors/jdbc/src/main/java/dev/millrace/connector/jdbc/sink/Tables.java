package dev.millrace.connector.jdbc.sink;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sql.Change;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.Dialect;
import dev.millrace.connector.jdbc.sql.Printable;
import dev.millrace.connector.jdbc.sql.RowException;
import dev.millrace.connector.jdbc.sql.TableName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.kafka.connect.errors.ConnectException;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the tables of records, creates missing ones, and remembers them until {@link #forget} or {@link #haveChanged}.
 * Statements that define tables end a transaction in most databases, so all of this happens before a transaction.
 */
final class Tables {

    private static final Logger LOG = LoggerFactory.getLogger(Tables.class);

    /** The table and columns for a shape of row, with their names in the database. */
    record Target(TableName table, List<String> columns, List<ColumnType> types) {}

    /** Limits the cache, since records without a schema can have any number of different shapes. */
    private static final int TARGETS_MAX = 1000;

    private final Database database;
    private final Dialect dialect;
    private final JdbcSinkConfig config;
    private final Map<TableName, Catalog.Table> existing = new HashMap<>();
    private final IdentityHashMap<List<Column>, Target> targets = new IdentityHashMap<>();

    Tables(Database database, JdbcSinkConfig config) {
        this.database = database;
        this.dialect = config.dialect();
        this.config = config;
    }

    /** Returns the columns of a table; empty when it does not exist. */
    List<Column> columns(TableName wanted) {
        Catalog.Table table = find(wanted);
        if (table == null) {
            return List.of();
        }
        return table.columns().entrySet().stream()
                .map(column -> new Column(column.getKey(), column.getValue().schema(), false))
                .toList();
    }

    /**
     * Returns the target of a change, and creates the table or adds columns if the settings allow it.
     *
     * @throws RowException for a field without a column that can't be added
     * @throws ConnectException when the table is missing and may not be created, or lacks the primary key
     */
    Target target(Change change) throws RowException {
        Target known = targets.get(change.columns());
        if (known != null) {
            return known;
        }
        Catalog.Table table = find(change.table());
        if (table == null) {
            table = create(change);
        }
        List<Column> missing = new ArrayList<>();
        List<String> names = new ArrayList<>();
        List<ColumnType> types = new ArrayList<>();
        for (Column column : change.columns()) {
            String name = Catalog.match(column.name(), table.columns().keySet());
            ColumnType type = name == null ? null : table.columns().get(name);
            if (name == null || type == null) {
                missing.add(column);
            } else {
                names.add(name);
                types.add(type);
            }
        }
        if (!missing.isEmpty()) {
            evolve(table, missing, change);
            return target(change);
        }
        if (targets.size() >= TARGETS_MAX) {
            targets.clear();
        }
        Target target = new Target(table.name(), names, types);
        targets.put(change.columns(), target);
        return target;
    }

    void forget() {
        existing.clear();
        targets.clear();
    }

    /** Reads the known tables again. Returns whether one has changed, so that nothing known about them is valid. */
    boolean haveChanged() {
        for (Map.Entry<TableName, Catalog.Table> known : existing.entrySet()) {
            if (!Optional.of(known.getValue()).equals(read(known.getKey()))) {
                forget();
                return true;
            }
        }
        return false;
    }

    private Catalog.Table create(Change change) throws RowException {
        if (!config.autoCreate()) {
            throw new ConnectException("there is no table " + change.table() + " for topic "
                    + change.record().topic() + "; create it, or set auto.create=true");
        }
        TableName name =
                new TableName(change.table().parts().stream().map(this::created).toList());
        List<Column> columns = change.columns().stream()
                .map(column -> new Column(created(column.name()), column.type(), column.key()))
                .toList();
        for (String part : name.parts()) {
            checkLength("table", part, "table.name.format or topics.to.tables.mapping");
        }
        for (Column column : columns) {
            checkLength("column", column.name(), "the ReplaceField transform");
        }
        String sql = dialect.createTable(name, columns, config.zone());
        LOG.info(
                "creates table={} columns={}",
                name,
                Printable.line(columns.stream().map(Column::name).toList().toString()));
        define(sql, () -> find(change.table()) != null);
        Catalog.Table table = find(change.table());
        if (table == null) {
            throw new ConnectException("table " + name + " was created and can't be found; see table.name.format");
        }
        return table;
    }

    private void evolve(Catalog.Table table, List<Column> missing, Change change) throws RowException {
        for (Column column : missing) {
            check(table, column, change);
        }
        for (Column column : missing) {
            Column real = new Column(created(column.name()), column.type(), false);
            checkLength("column", real.name(), "the ReplaceField transform");
            LOG.info("adds table={} column={}", table.name(), Printable.line(real.name()));
            define(dialect.addColumn(table.name(), real, config.zone()), () -> read(change.table())
                    .filter(changed ->
                            Catalog.match(real.name(), changed.columns().keySet()) != null)
                    .isPresent());
        }
        existing.remove(change.table());
    }

    /** Runs a statement that defines something. Another task may do the same at the same time, and then only one succeeds. */
    private void define(String sql, BooleanSupplier isDefined) {
        try {
            database.define(sql);
        } catch (JdbiException e) {
            if (database.isTransient(e) || !isDefined.getAsBoolean()) {
                throw e;
            }
        }
    }

    private void checkLength(String kind, String name, String remedy) throws RowException {
        String tooLong = dialect.tooLong(name);
        if (tooLong != null) {
            throw new RowException(
                    "the name of " + kind + " '" + name + "' " + tooLong + "; shorten it with " + remedy);
        }
    }

    private void check(Catalog.Table table, Column column, Change change) throws RowException {
        String lacks = Printable.line("table " + table.name() + " has no column for '" + column.name() + "'");
        if (column.key()) {
            throw new ConnectException(
                    lacks + ", which pk.mode and pk.fields make part of the primary key: add it to the"
                            + " table by hand, let auto.create make another table (table.name.format), or change pk.mode");
        }
        if (!config.autoEvolve()) {
            throw new RowException(lacks + " of topic " + change.record().topic()
                    + "; add it, set auto.evolve=true, or leave the field out with fields.whitelist");
        }
        if (!column.nullable() && column.type().defaultValue() == null) {
            throw new RowException(lacks + " and can't be given one: rows that are there would have no value; make the"
                    + " field optional, give it a default, or add the column by hand");
        }
    }

    private String created(String name) {
        return config.foldsNames() ? database.call(handle -> Catalog.folded(handle.getConnection(), name)) : name;
    }

    private Catalog.@Nullable Table find(TableName wanted) {
        Catalog.Table known = existing.get(wanted);
        if (known != null) {
            return known;
        }
        Catalog.Table found = read(wanted).orElse(null);
        if (found != null) {
            existing.put(wanted, found);
        }
        return found;
    }

    private Optional<Catalog.Table> read(TableName wanted) {
        return database.call(handle ->
                Optional.ofNullable(Catalog.find(handle.getConnection(), dialect, wanted, config.tableTypes())));
    }
}
