package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.database.TableTerms;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sink.table.ChangedColumns;
import dev.millrace.connector.jdbc.sink.table.DescribedTables;
import dev.millrace.connector.jdbc.sink.table.KeyIndexes;
import dev.millrace.connector.jdbc.sink.table.Provenance;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.KeyColumn;
import dev.millrace.rows.connect.KeyPart;
import dev.millrace.rows.connect.TableHeader;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.table.ColumnDefinition;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Finds the table of each record, creates or alters it where needed, and caches the tables' definitions until {@link RowMaker#forget} is called. */
public final class Tables {

    /**
     * The settings for tables.
     *
     * @param types the types of the tables to write to, as the driver names them, such as TABLE or VIEW
     * @param addsRequired whether the sink may add a column for a required field without a default, although the existing rows have no value for it
     * @param foldsNames whether the names of new tables and columns get the case that the database gives to unquoted names
     * @param zone the time zone in which a column's default is stored if it is a point in time
     */
    public record Rules(
            TableNames names,
            Set<String> types,
            boolean creates,
            boolean evolves,
            boolean addsRequired,
            boolean foldsNames,
            ZoneId zone) {}

    private final Database database;
    private final Dialect dialect;
    private final Rules rules;
    private final DescribedTables described;
    private final Set<?> mirroredTopics;
    private final Map<TableName, Catalog.Table> existing = new HashMap<>();

    /** The tables that this task has created, or has converted records for. The names are spelled as in the database's catalog. */
    private final Set<TableName> used = new HashSet<>();

    /** A table that {@link #find} reports as missing while {@link #fits} works out what a new table would look like. */
    private @Nullable TableName hidden;

    public Tables(Database database, Rules rules, DescribedTables described, Set<?> mirroredTopics) {
        this.mirroredTopics = mirroredTopics;
        this.database = database;
        this.dialect = database.dialect();
        this.rules = rules;
        this.described = described;
    }

    public Alterations alterations() {
        return new Alterations(this, database, rules, described);
    }

    public boolean isMirrored(SinkRecord record) {
        return mirroredTopics.contains(record.originalTopic());
    }

    public TableName of(SinkRecord record) throws RowException {
        return described.places().place(provenance(record));
    }

    public DescribedTables described() {
        return described;
    }

    Provenance provenance(SinkRecord record) throws RowException {
        try {
            return described.provenance(wanted(record), record);
        } catch (ValueException e) {
            throw new RowException("the record " + e.reason());
        }
    }

    private TableName wanted(SinkRecord record) {
        TableName own = rules.names().of(record);
        return TableHeader.of(record) == null
                ? own
                : described
                        .places()
                        .begunAs(own, rules.names().of(TableHeader.plain(record.topic())), record.originalTopic());
    }

    TableTerms terms() {
        return database.terms();
    }

    boolean mayGrow(TableName table, TableColumn column) {
        return described.growth().mayGrow(table, column);
    }

    /**
     * Returns whether this sink may treat a column as its own. A sink must have made the column, this sink must be allowed to widen it, and the table must not
     * be shared by several sinks.
     */
    public boolean isOwn(TableName table, TableColumn column) {
        return mayGrow(table, column) && !described.growth().isShared(table);
    }

    List<String> orderedPrimaryKey(Catalog.Table table) {
        return database.catalog().orderedPrimaryKey(table.name());
    }

    /** Returns whether the settings let this sink create tables and later change their columns and keys, as {@link #separateKey} does. */
    boolean separatesKeys() {
        return rules.creates() && described.separatesKeys();
    }

    /**
     * Returns whether the sink may change a table's columns and key to follow a change in the fields or key of a topic's records. The settings must allow such
     * changes, and this connector must have created the table for the record's topic.
     */
    public boolean follows(TableName table, SinkRecord record) {
        return separatesKeys() && described.isMadeFor(table, record.originalTopic());
    }

    /**
     * Returns whether a table may be rebuilt if a record does not fit it. The table must be empty, and this connector must have created it for the record's
     * topic. Also, the connector must not have written any record of that topic before this task began.
     */
    boolean isCleared(TableName table, SinkRecord record) {
        return separatesKeys() && described.isCleared(table, record.originalTopic());
    }

    /** Marks a record's table as used, and returns it if this task had not used it before and it {@linkplain #isCleared may be rebuilt}; otherwise null. */
    Catalog.@Nullable Table takeCleared(SinkRecord record) throws RowException {
        Catalog.Table table = record.value() == null ? null : find(of(record));
        return table != null && used.add(table.name()) && isCleared(table.name(), record) ? table : null;
    }

    /** Returns whether a table has the columns, types and key that a new table for this record would get. A map or a value without a schema always fits. */
    boolean fits(SinkRecord record, Catalog.Table table, Shapes shapes) throws RowException {
        if (record.valueSchema() == null || record.value() instanceof Map) {
            return true;
        }
        hidden = of(record);
        try {
            Shape fresh = shapes.of(record);
            return !TableComparison.of(table, fresh, column -> mayGrow(table.name(), column))
                            .differs(provenance(record), dialect.types())
                    && !new KeyIndexes(database).hasOther(table, fresh.groups());
        } finally {
            hidden = null;
        }
    }

    /** Gives a part of the key its own column, in place of the column that it has shared with a field. Returns whether that has worked. */
    boolean separateKey(Target target, TableColumn shared, KeyPart part) {
        String name = alterations()
                .created(KeyColumns.ownName(part, target.definition().columns().keySet()));
        return described.separation().begin(target.definition(), shared, name);
    }

    /** Returns whether a table's columns may lose their NOT NULL. */
    boolean relaxes(TableName table) {
        return rules.evolves() && !described.isPrepared(table);
    }

    /** Returns the shape with one input for each column, where several fields name the same column, as {@code id} and {@code ID} may. */
    Shape merged(Shape shape) throws RowException {
        Catalog.Table table = find(shape.table());
        boolean ignoresCase = rules.foldsNames() || dialect.engine().columnsIgnoreCase();
        return shape.merged(name -> {
            String column =
                    table == null ? null : Catalog.match(name, table.columns().keySet());
            return column != null ? column : ignoresCase || table != null ? name.toLowerCase(Locale.ROOT) : name;
        });
    }

    /**
     * Returns the columns for a shape, and creates the table or adds columns if the settings allow it.
     *
     * @throws RowException for a field without a column that can't be added
     * @throws ConnectException when the table is missing and may not be created, or lacks a column of the key
     * @throws AlterationException when the source has renamed or moved its table, or a mirror's source has renamed its key column or changed a column's type
     */
    Target target(Shape shape) throws RowException {
        SinkRecord record = shape.record();
        Provenance from = provenance(record);
        try {
            require(
                    AlterationException.Kind.RENAMES_TABLE,
                    described.places().succession(from, shape.table(), isMirrored(record)));
            Catalog.Table table = findOrCreate(shape, from);
            ChangedColumns changes = separatesKeys() && isMirrored(record) ? described.changedColumns() : null;
            String key = changes == null ? null : KeyColumn.of(shape.record());
            if (changes != null && key != null) {
                require(AlterationException.Kind.KEEPS_VALUES, changes.renamingOfKey(table, key, shape.order()));
            }
            List<Column> missing = new ArrayList<>();
            List<TableColumn> columns = new ArrayList<>();
            for (Shape.Input input : shape.inputs()) {
                TableColumn column = table.column(input.column().name());
                if (column == null) {
                    missing.add(input.column());
                } else {
                    columns.add(column);
                }
            }
            if (!missing.isEmpty()) {
                alterations().evolve(table, missing, shape);
                return target(shape);
            }
            if (changes != null && from.defined() != null) {
                followMirror(changes, from, shape, table, columns);
            }
            long keys = shape.inputs().stream()
                    .filter(input -> input.column().key())
                    .count();
            return new Target(table, columns, (int) keys);
        } catch (ValueException e) {
            throw new RowException("table " + shape.table() + ": the default of " + e.getMessage());
        }
    }

    private Catalog.Table findOrCreate(Shape shape, Provenance from) throws RowException, ValueException {
        database.newTables().setCreating(true);
        try {
            Catalog.Table found = find(shape.table());
            Catalog.Table table = found == null ? alterations().create(shape) : found;
            HistoryColumns.requireSameKind(table, shape);
            onUsed(table, shape.record());
            described.onFound(from, shape.record(), table, isMirrored(shape.record()));
            return table;
        } finally {
            database.newTables().setCreating(false);
        }
    }

    private static void require(AlterationException.Kind kind, @Nullable Runnable alteration) {
        if (alteration != null) {
            throw new AlterationException(kind, alteration);
        }
    }

    private void followMirror(
            ChangedColumns changes, Provenance from, Shape shape, Catalog.Table table, List<TableColumn> columns) {
        for (int i = 0; i < columns.size(); i++) {
            Column field = shape.inputs().get(i).column();
            ColumnDefinition definition = from.columns().get(field.name());
            if (definition != null && !field.key()) {
                var retyping = changes.retyping(table, columns.get(i), field, definition, from.ownColumn(field.name()));
                if (retyping != null) {
                    var kind = retyping.widens()
                            ? AlterationException.Kind.KEEPS_VALUES
                            : AlterationException.Kind.NEEDS_ALL_ROWS;
                    throw new AlterationException(kind, retyping.work());
                }
            }
        }
        for (TableColumn column : table.columns().values()) {
            boolean isLost = !columns.contains(column) && !column.primaryKey() && !column.identity();
            if (isLost
                    && column.hasDefault()
                    && mayGrow(table.name(), column)
                    && (column.nullable() || alterations().allowNull(table.name(), column.name()))) {
                changes.removeDefault(table.name(), column);
                existing.remove(shape.table());
            }
        }
    }

    /**
     * Returns whether the sink must search for each row of a shape, because it can't use the database's upsert. That is the case if the table's key is a
     * deferrable constraint, or if the rows are the groups of a query and the table has no unique key on their key columns.
     */
    boolean isSearched(Shape shape, Target target) {
        if (target.keys() > 0
                && database.call(
                        handle -> dialect.engine().hasDeferrableKey(handle, target.table(), target.identity()))) {
            return true;
        }
        if (shape.groups().isEmpty()) {
            return false;
        }
        var indexes = new KeyIndexes(database);
        if (described.isMadeFor(target.table(), shape.record().originalTopic())) {
            indexes.create(target.definition(), shape.groups()); // A crash may have left the index missing.
        }
        return !indexes.isUnique(target.definition(), target.identity());
    }

    /** Fails if MySQL's upsert would silently merge different rows, or insert duplicates, for lack of the right unique key. A view needs no such key. */
    void requireUniqueKey(Target target) {
        if (dialect.keylessUpsert() != Dialect.KeylessUpsert.ADDS_A_ROW) {
            return;
        }
        List<String> own = target.definition().primaryKey();
        if (!own.isEmpty()
                && own.size() < target.keys()
                && target.identity().containsAll(own)
                && mayGrow(target.table(), target.columns().get(target.indexOf(own.get(0))))) {
            throw Code.TABLE_MISMATCH.error(
                    "table {} has the key {}, which would merge rows with the key {}; drop the table, or give it that key",
                    target.table(),
                    Printable.line(own.toString()),
                    Printable.line(target.identity().toString()));
        }
        boolean lacksKey = !target.definition().type().equals("VIEW")
                && database.catalog().indexes(target.table()).values().stream()
                        .allMatch(unique -> Collections.disjoint(unique, target.names()));
        if (lacksKey) {
            throw Code.MISSING_KEY.error("table {}: {}", target.table(), Dialect.NO_UNIQUE_KEY);
        }
    }

    /** Returns whether the table of a record is missing or has no rows. */
    public boolean isEmpty(SinkRecord record) {
        try {
            return read(of(record))
                    .map(table -> !database.catalog().hasRow(table.name(), "1 = 1"))
                    .orElse(true);
        } catch (RowException e) {
            throw new ConnectException("topic " + record.topic() + ": " + e.reason(), e);
        }
    }

    void onUsed(Catalog.Table table, SinkRecord record) {
        terms().put(table.name(), record.originalTopic());
        used.add(table.name());
    }

    void forget(TableName table) {
        existing.remove(table);
    }

    void forget() {
        existing.clear();
        described.forget();
    }

    /** Reads the cached tables' definitions again, and returns whether any table has changed or is gone. It does not update the cache. */
    public boolean haveChanged() {
        boolean haveChanged = false;
        for (Map.Entry<TableName, Catalog.Table> known : existing.entrySet()) {
            Optional<Catalog.Table> present = read(known.getKey());
            if (present.isEmpty()) {
                described.onDropped(known.getValue().name());
            }
            haveChanged |= !Optional.of(known.getValue()).equals(present);
        }
        return haveChanged;
    }

    public Catalog.@Nullable Table find(TableName wanted) {
        if (wanted.equals(hidden)) {
            return null;
        }
        return existing.computeIfAbsent(wanted, absent -> read(wanted).orElse(null));
    }

    Optional<Catalog.Table> read(TableName wanted) {
        return Optional.ofNullable(database.catalog().find(wanted, rules.types()));
    }
}
