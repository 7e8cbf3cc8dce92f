package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.Dialect;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import dev.millrace.rows.ValueException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.ConnectException;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the tables of records, creates missing ones, and remembers them until {@link RowMaker#forget}.
 * Statements that define tables end a transaction in most databases, so all of this happens before a transaction.
 */
public final class Tables {

    private static final Logger LOG = LoggerFactory.getLogger(Tables.class);

    /**
     * The settings for tables.
     *
     * @param types of the tables to write to, as the driver names them
     * @param addsRequired whether a required field without a default gets a new column too
     * @param foldsNames whether new names get the case of the database's unquoted names
     * @param zone in which default values that are moments are stored
     */
    public record Rules(
            Set<String> types,
            boolean creates,
            boolean evolves,
            boolean addsRequired,
            boolean foldsNames,
            ZoneId zone) {}

    private final Database database;
    private final Dialect dialect;
    private final Rules rules;
    private final Map<TableName, Catalog.Table> existing = new HashMap<>();

    public Tables(Database database, Dialect dialect, Rules rules) {
        this.database = database;
        this.dialect = dialect;
        this.rules = rules;
    }

    /**
     * Returns the columns for a shape, and creates the table or adds columns if the settings allow it.
     *
     * @throws RowException for a field without a column that can't be added
     * @throws ConnectException when the table is missing and may not be created, or lacks the primary key
     */
    Target target(Shape shape) throws RowException {
        try {
            Catalog.Table found = find(shape.table());
            Catalog.Table table = found == null ? create(shape) : found;
            List<Column> missing = new ArrayList<>();
            List<TableColumn> columns = new ArrayList<>();
            for (Shape.Input input : shape.inputs()) {
                String name =
                        Catalog.match(input.column().name(), table.columns().keySet());
                TableColumn column = name == null ? null : table.columns().get(name);
                if (column == null) {
                    missing.add(input.column());
                } else {
                    columns.add(column);
                }
            }
            if (!missing.isEmpty()) {
                evolve(table, missing, shape);
                return target(shape);
            }
            long keys = shape.inputs().stream()
                    .filter(input -> input.column().key())
                    .count();
            return new Target(table, columns, (int) keys);
        } catch (ValueException e) {
            throw new RowException("table " + shape.table() + ": the default of " + e.getMessage());
        }
    }

    /** Creates the table of a shape if it is missing and the settings allow it. */
    void createIfMissing(Shape shape) throws RowException, ValueException {
        if (rules.creates() && find(shape.table()) == null) {
            create(shape);
        }
    }

    /** Refuses upserts that the database would turn into inserts silently. A view has the keys of its table. */
    void requireUniqueKey(Target target) {
        if (!dialect.upsertsWithoutKey()) {
            return;
        }
        boolean lacksKey = database.call(handle ->
                Collections.disjoint(Catalog.uniqueColumns(handle.getConnection(), target.table()), target.names())
                        && Catalog.find(handle.getConnection(), dialect, target.table(), Set.of("VIEW")) == null);
        if (lacksKey) {
            throw new ConnectException("table " + target.table() + ": " + Dialect.NO_UNIQUE_KEY);
        }
    }

    /**
     * Removes NOT NULL from the columns that a refused row has no value for, if the settings allow it. Returns whether there
     * was one.
     */
    public boolean allowNulls(Row row) {
        if (!rules.evolves()) {
            return false;
        }
        boolean inserts = row.action() != Row.Action.UPDATE;
        boolean altered = false;
        for (TableColumn column : row.target().definition().columns().values()) {
            int index = row.target().indexOf(column.name());
            boolean isNull =
                    index < 0 ? inserts && !column.hasDefault() && !column.computed() : row.values()[index] == null;
            if (isNull && !column.nullable() && !column.primaryKey() && !column.identity()) {
                altered |= allowNull(row.target().table(), column.name());
            }
        }
        return altered;
    }

    /** Returns false if the column still refuses null, as that of a domain does. */
    private boolean allowNull(TableName table, String column) {
        BooleanSupplier isNullable = () -> read(table)
                .map(changed -> changed.columns().get(column))
                .filter(TableColumn::nullable)
                .isPresent();
        String query = dialect.definitionQuery(table);
        String definition = query == null
                ? ""
                : database.call(handle -> handle.createQuery(query)
                        .map((row, context) -> row.getString(2))
                        .one());
        define(dialect.allowNull(table, column, definition), isNullable);
        if (!isNullable.getAsBoolean()) {
            return false;
        }
        LOG.warn(
                "Column '{}' of table {} allows null from here on, because a record has no value for it;"
                        + " set auto.evolve=false to refuse such records.",
                Printable.line(column),
                table);
        return true;
    }

    /** Returns whether a table is missing or has no rows. */
    public boolean isEmpty(TableName wanted) {
        return read(wanted)
                .map(table -> database.call(
                        handle -> handle.createQuery("SELECT 1 FROM " + dialect.quote(table.name()) + " LIMIT 1")
                                .mapTo(Integer.class)
                                .findFirst()
                                .isEmpty()))
                .orElse(true);
    }

    void forget() {
        existing.clear();
    }

    /** Reads the known tables again. Returns whether one has changed, so that nothing known about them is valid. */
    public boolean haveChanged() {
        return existing.entrySet().stream()
                .anyMatch(known -> !Optional.of(known.getValue()).equals(read(known.getKey())));
    }

    private Catalog.Table create(Shape shape) throws RowException, ValueException {
        if (!rules.creates()) {
            throw new ConnectException("there is no table " + shape.table() + " for topic " + shape.topic()
                    + "; create it, or set auto.create=true");
        }
        TableName name =
                new TableName(shape.table().parts().stream().map(this::created).toList());
        List<Column> columns = shape.inputs().stream()
                .map(Shape.Input::column)
                .map(column -> new Column(created(column.name()), column.type(), column.key()))
                .toList();
        for (String part : name.parts()) {
            checkLength("table", part, "table.name.format or topics.to.tables.mapping");
        }
        for (Column column : columns) {
            checkLength("column", column.name(), "the ReplaceField transform");
        }
        List<Column> keys = columns.stream().filter(Column::key).toList();
        List<String> order = shape.order().stream().map(this::created).toList();
        List<Column> ordered = columns.stream()
                .sorted(Comparator.comparingInt(column -> order.indexOf(column.name())))
                .toList();
        String sql = dialect.createTable(name, ordered, keys, rules.zone());
        LOG.info(
                "creates table={} columns={}",
                name,
                Printable.line(ordered.stream().map(Column::name).toList().toString()));
        define(sql, () -> find(shape.table()) != null);
        Catalog.Table table = find(shape.table());
        if (table == null) {
            throw new ConnectException("table " + name + " was created and can't be found; see table.name.format");
        }
        return table;
    }

    private void evolve(Catalog.Table table, List<Column> missing, Shape shape) throws RowException, ValueException {
        for (Column column : missing) {
            check(table, column, shape);
        }
        for (Column column : missing) {
            Column real = new Column(
                    created(column.name()),
                    hasNoValueForOldRows(column) ? optional(column.type()) : column.type(),
                    false);
            checkLength("column", real.name(), "the ReplaceField transform");
            LOG.info("adds table={} column={}", table.name(), Printable.line(real.name()));
            define(dialect.addColumn(table.name(), real, rules.zone()), () -> read(shape.table())
                    .filter(changed ->
                            Catalog.match(real.name(), changed.columns().keySet()) != null)
                    .isPresent());
        }
        existing.remove(shape.table());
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

    private void check(Catalog.Table table, Column column, Shape shape) throws RowException {
        String lacks = Printable.line("table " + table.name() + " has no column for '" + column.name() + "'");
        if (column.key()) {
            throw new ConnectException(
                    lacks + ", which pk.mode and pk.fields make part of the primary key: add it to the"
                            + " table by hand, let auto.create make another table (table.name.format), or change pk.mode");
        }
        if (!rules.evolves()) {
            throw new RowException(lacks + " of topic " + shape.topic()
                    + "; add it, set auto.evolve=true, or leave the field out with fields.whitelist");
        }
        if (hasNoValueForOldRows(column) && !rules.addsRequired()) {
            throw new RowException(lacks + " and can't be given one: rows that are there would have no value; make the"
                    + " field optional, give it a default, add the column by hand, or set auto.evolve.required=true");
        }
    }

    private static boolean hasNoValueForOldRows(Column column) {
        return !column.nullable() && column.type().defaultValue() == null;
    }

    private static Schema optional(Schema type) {
        return new ConnectSchema(
                type.type(),
                true,
                null,
                type.name(),
                type.version(),
                type.doc(),
                type.parameters(),
                type.type() == Schema.Type.STRUCT ? type.fields() : null,
                type.type() == Schema.Type.MAP ? type.keySchema() : null,
                type.type() == Schema.Type.MAP || type.type() == Schema.Type.ARRAY ? type.valueSchema() : null);
    }

    private String created(String name) {
        return rules.foldsNames() ? database.call(handle -> Catalog.folded(handle.getConnection(), name)) : name;
    }

    Catalog.@Nullable Table find(TableName wanted) {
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
        return database.describe(
                handle -> Optional.ofNullable(Catalog.find(handle.getConnection(), dialect, wanted, rules.types())));
    }
}
