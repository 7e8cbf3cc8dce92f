package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sink.table.DescribedTables;
import dev.millrace.connector.jdbc.sink.table.KeyIndexes;
import dev.millrace.connector.jdbc.sink.table.NewTable;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates missing tables, adds missing columns, and drops NOT NULL constraints, as far as the settings allow these changes. */
public final class Alterations {

    private static final Logger LOG = LoggerFactory.getLogger(Alterations.class);

    private final Tables tables;
    private final Database database;
    private final Dialect dialect;
    private final Tables.Rules rules;
    private final DescribedTables described;

    Alterations(Tables tables, Database database, Tables.Rules rules, DescribedTables described) {
        this.tables = tables;
        this.database = database;
        this.dialect = database.dialect();
        this.rules = rules;
        this.described = described;
    }

    /** Creates the table of a shape if it is missing and the settings allow it. */
    void createIfMissing(Shape shape) throws RowException, ValueException {
        if (rules.creates() && tables.find(shape.table()) == null) {
            database.newTables().setCreating(true);
            try {
                create(shape);
            } finally {
                database.newTables().setCreating(false);
            }
        }
    }

    /**
     * Adds the shape's missing columns to an existing table. It is called for a record that describes a source table and carries no row. It does nothing unless
     * the table has a column that a sink has made and that this sink may widen.
     *
     * <p>A column that can't be added is skipped without an error. The error is reported later, for the first row that needs the column.
     */
    void addMissingColumns(Shape shape) throws RowException, ValueException {
        Catalog.Table table = tables.find(shape.table());
        if (table != null
                && table.columns().values().stream().anyMatch(column -> tables.mayGrow(table.name(), column))) {
            List<Column> missing = shape.inputs().stream()
                    .map(Shape.Input::column)
                    .filter(column ->
                            table.column(column.name()) == null && obstacleToAddition(table, column, shape) == null)
                    .toList();
            if (!missing.isEmpty()) {
                evolve(table, missing, shape);
            }
        }
    }

    /**
     * Handles a row that the database has refused: drops NOT NULL from the columns that would get null, if the settings allow it. Primary key and identity
     * columns, and tables that the user has made, stay as they are. Returns whether any column was changed.
     */
    public boolean allowNulls(SinkRow row) {
        if (!tables.relaxes(row.target().table())) {
            return false;
        }
        boolean inserts = row.action() != SinkRow.Action.UPDATE;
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

    /** Drops a column's NOT NULL. Returns false if the column still refuses null, as when its type is a domain with NOT NULL. */
    boolean allowNull(TableName table, String column) {
        BooleanSupplier isNullable = () -> tables.read(table)
                .map(changed -> changed.columns().get(column))
                .filter(TableColumn::nullable)
                .isPresent();
        described.stamps().clear(table);
        database.define(database.call(handle -> dialect.engine().allowNull(handle, table, column)), isNullable);
        if (!isNullable.getAsBoolean()) {
            return false;
        }
        Code.TABLE_MISMATCH.warn(
                "Column {} allows null from here on, because a record has no value for it; set"
                        + " {auto.evolve=false} to refuse such records.",
                database.terms().of(table, column));
        return true;
    }

    Catalog.Table create(Shape shape) throws RowException, ValueException {
        List<Text> obstacles = obstaclesToCreation(shape);
        if (!obstacles.isEmpty() && !rules.creates()) {
            throw Code.MISSING_TABLE.error("{}", obstacles.get(0));
        }
        if (!obstacles.isEmpty()) {
            throw new RowException(obstacles.get(0));
        }
        TableName name =
                new TableName(shape.table().parts().stream().map(this::created).toList());
        List<String> groups = shape.groups();
        List<Column> columns = shape.inputs().stream()
                .map(Shape.Input::column)
                .map(column -> new Column(created(column.name()), column.type(), column.key() && groups.isEmpty()))
                .toList();
        List<Column> keys = columns.stream().filter(Column::key).toList();
        List<String> order = shape.order().stream().map(this::created).toList();
        List<Column> ordered = columns.stream()
                .sorted(Comparator.comparingInt(column -> order.indexOf(column.name())))
                .toList();
        String sql = dialect.engine().createTable(name, ordered, keys, rules.zone());
        LOG.info(
                "creates table={} columns={}",
                name,
                Printable.line(ordered.stream().map(Column::name).toList().toString()));
        Runnable plain = () -> database.define(sql, () -> tables.find(shape.table()) != null);
        described.create(tables.provenance(shape.record()), new NewTable(name, ordered, keys), plain);
        Catalog.Table table = tables.find(shape.table());
        if (table == null) {
            throw Code.MISSING_TABLE.error("table {} was created and can't be found; see {table.name.format}", name);
        }
        database.newTables().onCreated(shape.record().originalTopic());
        tables.onUsed(table, shape.record());
        if (!groups.isEmpty()) {
            new KeyIndexes(database).create(table, groups);
        }
        return table;
    }

    void evolve(Catalog.Table table, List<Column> missing, Shape shape) throws RowException, ValueException {
        for (Column column : missing) {
            Text obstacle = obstacleToAddition(table, column, shape);
            if (obstacle != null && column.key()) {
                throw Code.TABLE_MISMATCH.error("{}", obstacle);
            }
            if (obstacle != null) {
                throw new RowException(obstacle);
            }
        }
        for (Column column : missing) {
            Column real = new Column(
                    created(column.name()),
                    hasNoValueForOldRows(column)
                            ? ConnectTypes.copy(
                                    column.type(), true, column.type().parameters())
                            : column.type(),
                    false);
            LOG.info("adds table={} column={}", table.name(), Printable.line(real.name()));
            String sql = dialect.engine().addColumn(table.name(), real, rules.zone());
            Runnable plain = () -> database.define(
                    sql,
                    () -> tables.read(shape.table())
                            .filter(changed -> changed.column(real.name()) != null)
                            .isPresent());
            described.addColumn(tables.provenance(shape.record()), table.name(), real, plain);
        }
        tables.forget(shape.table());
    }

    /** Returns the reasons why a missing table can't be created. */
    List<Text> obstaclesToCreation(Shape shape) {
        if (!rules.creates()) {
            return List.of(Text.format(
                    "there is no table {} for topic {}; create it, or set {auto.create=true}",
                    shape.table(),
                    Term.table(shape.record().topic())));
        }
        return Stream.concat(
                        shape.table().parts().stream()
                                .map(part -> tooLong(
                                        "table",
                                        part,
                                        Text.format("{table.name.format} or {topics.to.tables.mapping}"))),
                        shape.inputs().stream().map(input -> tooLong(input.column())))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Text> tooLong(Column column) {
        return tooLong("column", column.name(), "the ReplaceField transform");
    }

    private Optional<Text> tooLong(String kind, String name, Object remedy) {
        return Optional.ofNullable(dialect.tooLong(name))
                .map(reason -> Text.format("the name of {} '{}' {}; shorten it with {}", kind, name, reason, remedy));
    }

    /** Returns the reason why a table can't get a column; null if it can. */
    @Nullable
    Text obstacleToAddition(Catalog.Table table, Column column, Shape shape) {
        String lacks = Printable.line("table " + table.name() + " has no column for '" + column.name() + "'");
        if (column.key()) {
            return Text.format(
                    "{}, which {pk.mode} and {pk.fields} make part of the primary key: add it to the table by hand, let"
                            + " {auto.create} make another table ({table.name.format}), or change {pk.mode}",
                    lacks);
        }
        if (!rules.evolves()) {
            return Text.format(
                    "{} of topic {}; add it, set {auto.evolve=true}, or leave the field out with {fields.whitelist}",
                    lacks,
                    Term.table(shape.record().topic()));
        }
        if (hasNoValueForOldRows(column) && !rules.addsRequired()) {
            return Text.format(
                    "{} and can't be given one: rows that are there would have no value; make the field optional, give it a"
                            + " default, add the column by hand, or set {auto.evolve.required=true}",
                    lacks);
        }
        return tooLong(column).orElse(null);
    }

    private static boolean hasNoValueForOldRows(Column column) {
        return !column.nullable() && column.type().defaultValue() == null;
    }

    String created(String name) {
        return rules.foldsNames() ? database.catalog().folded(name) : name;
    }
}
