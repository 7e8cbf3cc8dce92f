package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.sink.row.Shape.Input;
import dev.millrace.connector.jdbc.sink.row.value.ColumnValues;
import dev.millrace.connector.jdbc.sink.row.value.Loss;
import dev.millrace.connector.jdbc.sink.row.value.PlainVectors;
import dev.millrace.connector.jdbc.sink.row.value.TimeValues;
import dev.millrace.connector.jdbc.sink.table.ColumnGrowth;
import dev.millrace.connector.jdbc.sink.table.Provenance;
import dev.millrace.connector.jdbc.sink.table.StagingTables;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.ResultKey;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.connect.TableHeader;
import dev.millrace.rows.connect.UnavailableValue;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.contract.batch.ColumnarSinkRecords;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Text;
import dev.millrace.rows.value.Numbers;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts records to rows. Records with the same topic and fields have the same {@link Shape}, and this class caches the columns for each shape. The cache is
 * cleared by {@link #forget}, when it is full, and when a topic's table changes.
 */
public final class RowMaker {

    private static final Logger LOG = LoggerFactory.getLogger(RowMaker.class);

    /** Stands for a value that the source has not sent. The row then leaves that column out. */
    private static final Object UNAVAILABLE = new Object();

    /**
     * Maps the records of one shape to the columns of their table.
     *
     * @param inputs the source of the values for each column of the target
     * @param fittings the conversion for each of the {@code inputs}, followed by the conversion for each of the {@code copies}
     * @param copies the fields that share a column with a part of the key, and so must equal that part
     * @param behind the indexes of the columns whose field now has a wider type than the column; see {@link #isBehind}
     */
    record Mapping(
            Target target,
            List<Input> inputs,
            ColumnValues.Fitting[] fittings,
            List<Shape.Copy> copies,
            Provenance from,
            BitSet behind) {

        /**
         * Returns whether a column must be widened before it takes this record's value. As a rule, the columns in {@code behind} must be widened.
         *
         * <p>The exception is a column of numbers or times whose field now has the type text. Such a column is not widened for null, or for a special value
         * such as infinity. Sources send special values as text, but the column may be able to hold them.
         */
        boolean isBehind(SinkRecord record, int index) throws ValueException {
            if (!behind.get(index) || from.ownColumn(inputs.get(index).column().name()) != null) {
                return behind.get(index);
            }
            Object given = inputs.get(index).source().value(record);
            return given != null
                    && !(given instanceof String text
                            && (Numbers.notFinite(text) != null || TimeValues.isSpecial(text)));
        }
    }

    private final RowRules rules;
    private final Tables tables;
    private final ColumnGrowth growth;
    private final Shapes shapes;
    private final RowIds ids;
    private final ColumnValues columnValues;
    private final BlockMaker blocks;
    private final ShapeCache<Mapping> mappings;
    private final Set<List<Object>> warnings = new HashSet<>();

    /** Caches for each topic whether {@link #deletesNothing} skips its tombstones because the table is missing. Cleared for each batch and each new shape. */
    private final Map<String, Boolean> lacksTable = new HashMap<>();

    /**
     * The table that each topic was last mapped to. A topic's table can change when its source table moves to another database schema. Only a record with a
     * value reveals the move, so the cached mapping for tombstones would still name the old table. All cached mappings are therefore dropped when a topic's
     * table changes.
     */
    private final Map<String, TableName> tablesOfTopics = new HashMap<>();

    public RowMaker(RowRules rules, Tables tables, SqlTypes types) {
        this.rules = rules;
        this.tables = tables;
        this.growth = tables.described().growth();
        this.shapes = new Shapes(rules, tables);
        this.ids = new RowIds(rules, tables, shapes);
        this.columnValues = rules.valuesFor(types);
        this.blocks = new BlockMaker(
                columnValues,
                types.keepsPlainValues() ? new PlainVectors(rules.zone(), rules.dateZone()) : null,
                this::check);
        this.mappings = new ShapeCache<>(rules, shapes, this::firstMapping);
    }

    /** Announces the records that are converted next. {@code KeyColumns} searches them for fields that have the same value as the key. */
    public void expect(List<SinkRecord> records) {
        shapes.keyColumns().expect(records);
        lacksTable.clear();
    }

    /**
     * Returns whether a record is a tombstone that can be skipped, since it has no row to delete. There are two cases. In the first, the table is missing, and
     * the sink can't create it from a tombstone, since it needs a record's value to choose the key's columns. In the second, the tombstone's key is a generated
     * row id that can't match the table's key; see {@link RowIds#deletesNothing}.
     */
    public boolean deletesNothing(SinkRecord record) throws RowException {
        if (record.value() != null || record.key() == null || !rules.deletes() || TableHeader.of(record) != null) {
            return false;
        }
        Boolean lacks = lacksTable.get(record.topic());
        if (lacks == null) {
            lacks = shapes.keyColumns().isRevocable(record) && tables.find(tables.of(record)) == null;
            lacksTable.put(record.topic(), lacks);
        }
        return lacks || ids.deletesNothing(record);
    }

    /**
     * Converts a record. Creates its table or adds columns, if the settings allow it.
     *
     * @throws RowException when it can't become a row of its table
     */
    public SinkRow make(SinkRecord given) throws RowException {
        SinkRecord record = ids.replace(given);
        Mapping mapping = mappings.of(record);
        Target target = mapping.target();

        @Nullable Object[] values = new Object[mapping.inputs().size()];
        boolean whole = true;
        for (int i = 0; i < values.length; i++) {
            values[i] = value(record, mapping.inputs().get(i), mapping.fittings()[i], mapping, i);
            whole &= values[i] != UNAVAILABLE;
        }
        for (int i = 0; i < mapping.copies().size(); i++) {
            Shape.Copy copy = mapping.copies().get(i);
            ColumnValues.Fitting fitting = mapping.fittings()[values.length + i];
            if (!Key.isSame(values[copy.index()], value(record, copy.field(), fitting, mapping, copy.index()))) {
                throw RowException.of(
                        "{} has one value in the record's key and another in its value; name another column for the key with"
                                + " {pk.fields}, or set {pk.mode=record_value}, which deletes no rows",
                        place(target, copy.index()));
            }
        }
        boolean retracts = given.value() == null && record.value() != null;
        Long equalRows = retracts ? Long.valueOf(0) : KeylessRows.equalRows(record);
        if (equalRows != null) {
            if (!rules.deletes()) {
                throw RowException.of(
                        "the record deletes a row of table {}; set {delete.enabled=true}", target.table());
            }
            if (target.keys() == 0) {
                tables.described().searchIndexes().onDelete(target.table(), target.columns(), values);
            }
            return new SinkRow(
                    SinkRow.Action.DELETE,
                    retracts ? target : new Target(target.definition(), target.columns(), 0),
                    values,
                    null,
                    equalRows);
        }
        if (!whole) {
            return partial(target, values);
        }
        return new SinkRow(
                record.value() == null ? SinkRow.Action.DELETE : rules.actionOf(record), target, values, null);
    }

    /**
     * Converts a columnar batch as a whole. Returns null if the caller must convert the records one by one, for example because one of them is bad.
     *
     * @param first the batch's first record, which {@link #make} has converted already
     */
    public @Nullable RowBlock makeAll(ColumnarSinkRecords records, SinkRecord first) throws RowException {
        return Mirror.hasRowId(first) ? null : blocks.make(records, rules.actionOf(first), mappings.of(first));
    }

    private void check(Mapping mapping, int index, Object given, @Nullable Object fitted) throws ValueException {
        Loss loss = lossOf(mapping.inputs().get(index), given, fitted);
        if (loss != null) {
            accept(loss, mapping.target(), index);
        }
    }

    /**
     * Prepares a table from the {@link TableDescription} in a record; does nothing if the record has none. It creates a missing table, or rebuilds an empty
     * table that does not fit the description. If the record carries no row, this method adds missing columns as well; otherwise they are added when the row is
     * converted.
     */
    public void define(SinkRecord record) throws RowException {
        try {
            TableDescription definition = TableDescription.of(record);
            if (definition != null) {
                SinkRecord row = ids.replace(withSchemas(record, definition));
                if (hasExactTypes(record)) {
                    renewIfOutdated(row);
                }
                Shape shape = shapes.of(row);
                tables.alterations().createIfMissing(shape);
                if (TableDescription.isAllOf(record)) {
                    tables.alterations().addMissingColumns(shape);
                }
            }
        } catch (ValueException e) {
            throw new RowException("the record " + e.reason());
        }
    }

    /**
     * Returns whether the column types in a record's table description can be trusted, which is the case for the result of a query. Other descriptions must not
     * cause a table to be rebuilt: an empty file, for example, describes all its columns as text, and the table would lose its real types.
     */
    private static boolean hasExactTypes(SinkRecord description) {
        return ResultKey.isKeyOf(description) || Mirror.hasRowId(description);
    }

    private static SinkRecord withSchemas(SinkRecord record, TableDescription definition) {
        Schema columns = definition.columns();
        SchemaBuilder keyColumns = SchemaBuilder.struct();
        definition
                .key()
                .forEach(name -> keyColumns.field(name, columns.field(name).schema()));
        // If the description names no key columns, as when the key is a document's id, the record's own key is used.
        boolean isInColumns = !definition.key().isEmpty();
        Schema key = isInColumns ? keyColumns.build() : record.keySchema();
        return record.newRecord(
                record.topic(),
                record.kafkaPartition(),
                key,
                isInColumns ? new Struct(key) : record.key(),
                columns,
                new Struct(columns),
                record.timestamp());
    }

    /** Creates or alters a record's table as {@link #make} does, but makes no row. Ignores tombstones and bad records. */
    public void prepare(SinkRecord record) {
        try {
            if (record.value() != null) {
                mappings.of(ids.replace(record));
            }
        } catch (RowException e) {
            LOG.debug("a bad record prepares no table: error={}", e.getMessage());
        }
    }

    public void forget() {

        mappings.clear();
        ids.forget();
        tables.forget();
    }

    private @Nullable Object value(
            SinkRecord record, Input input, ColumnValues.Fitting fitting, Mapping mapping, int index)
            throws RowException {
        Target target = mapping.target();
        boolean isKey = index < target.keys();
        try {
            Object given = input.source().value(record);
            if (given == null && isKey) {
                requireNullableKey(record, target.columns().get(index));
            }
            if (UnavailableValue.is(given)) {
                if (isKey || !rules.isIdempotent(record)) {
                    throw new ValueException(UnavailableValue.REASON);
                }
                return UNAVAILABLE;
            }
            Object value = columnValues.fit(fitting, given);
            Loss loss = lossOf(input, given, value);
            if (mapping.isBehind(record, index)) {
                throw new ValueException("needs the wider type of its field");
            }
            if (loss != null) {
                accept(loss, target, index);
            }
            return value;
        } catch (ValueException e) {
            String obstacle = growth.obstacle(target.table(), target.columns().get(index));
            throw new RowException(Text.of(place(target, index), " ", e.typedReason(), obstacle), true);
        }
    }

    /**
     * Throws if a null is not allowed in a column of the key. A null is allowed in the key of a query's result, since GROUP BY can produce a group for NULL.
     * However, a column of the table's primary key can't store null, so a row for that group is refused there. A tombstone for that group is accepted, and
     * deletes nothing.
     */
    private static void requireNullableKey(SinkRecord record, TableColumn column) throws ValueException {
        if (!ResultKey.isKeyOf(record)) {
            throw new ValueException("is part of the primary key and null");
        }
        if (column.primaryKey() && record.value() != null) {
            throw new ValueException(
                    "is part of the primary key and null; make that a unique key, or use coalesce in the query");
        }
    }

    /**
     * Returns how the last conversion has changed its value; null if the conversion was exact. Turning a key's text into a number with the same digits, as "42"
     * into 42, counts as exact. The source may have had that key as a number, which a job has then read as text.
     */
    private @Nullable Loss lossOf(Input input, @Nullable Object given, @Nullable Object fitted) {
        Loss loss = columnValues.loss();
        return loss == Loss.TEXT_AS_NUMBER
                        && input.column().key()
                        && String.valueOf(fitted).equals(given)
                ? null
                : loss;
    }

    private void accept(Loss loss, Target target, int index) throws ValueException {
        if (loss.isOfNarrowColumn()
                && tables.mayGrow(target.table(), target.columns().get(index))) {
            throw new ValueException("needs a wider column");
        }
        if (index < target.keys() && loss.mergesKeys()) {
            throw ValueException.of("is part of the primary key and {}", loss.description());
        }
        if (loss != Loss.TEXT_AS_NUMBER
                && warnings.add(
                        List.of(target.table(), target.columns().get(index).name(), loss))) {
            Code.CHANGED_VALUE.warn("A value for {} {}.", place(target, index), loss.description());
        }
    }

    /**
     * Tries to alter the table so that a refused record fits. This method widens a column that is too narrow. If a part of the key differs from the field whose
     * column it shares, that part gets its own column instead. Returns whether the caller should convert the record again.
     */
    public boolean grow(SinkRecord given) {
        if (!growth.isOn() || given.value() == null) {
            return false;
        }
        try {
            SinkRecord record = ids.replace(given);
            Mapping mapping = mappings.of(record);
            Target target = mapping.target();
            for (Shape.Copy copy : mapping.copies()) {
                TableColumn column = target.columns().get(copy.index());
                if (shapes.keyColumns().isRevocable(record)
                        && tables.mayGrow(target.table(), column)
                        && !copy.part().isIn(copy.field().column().name(), record)) {
                    return tables.separateKey(target, column, copy.part());
                }
            }
            for (int i = 0; i < mapping.inputs().size(); i++) {
                if (growth.mayGrow(target.table(), target.columns().get(i)) && grow(record, mapping, i)) {
                    return true;
                }
            }
        } catch (RowException | ValueException e) {
            LOG.debug("no wider column helps this record: error={}", e.getMessage());
        }
        return false;
    }

    private boolean grow(SinkRecord record, Mapping mapping, int index) throws ValueException {
        Input input = mapping.inputs().get(index);
        TableColumn column = mapping.target().columns().get(index);
        Object given = input.source().value(record);
        boolean isLoss = false;
        boolean isRefused = false;
        try {
            Loss loss = lossOf(input, given, columnValues.fit(column.type(), input.schema(), given));
            isLoss = loss != null && loss.isOfNarrowColumn();
        } catch (ValueException e) {
            isRefused = true;
        }
        Object value = ValueText.isNested(given) ? given : ConnectValues.toJava(input.schema(), given);
        ColumnGrowth.Need need = new ColumnGrowth.Need(
                column,
                input.column(),
                value,
                isRefused,
                isLoss,
                mapping.isBehind(record, index),
                mapping.from().ownColumn(input.column().name()));
        List<Column> keys =
                mapping.inputs().stream().map(Input::column).filter(Column::key).toList();
        return growth.grow(mapping.target().table(), need, keys);
    }

    private Text place(Target target, int index) {
        return Text.of(
                "column ",
                tables.terms().of(target.table(), target.columns().get(index).name()));
    }

    /**
     * Returns an UPDATE of only those columns whose values the source has sent. If the sink is set to upsert, the row must already exist in the table, since it
     * can't be inserted without the missing values.
     */
    private SinkRow partial(Target target, @Nullable Object[] values) {
        List<TableColumn> columns = new ArrayList<>();
        List<@Nullable Object> kept = new ArrayList<>();
        String unavailable = null;
        for (int i = 0; i < values.length; i++) {
            if (values[i] == UNAVAILABLE) {
                unavailable = target.columns().get(i).name();
            } else {
                columns.add(target.columns().get(i));
                kept.add(values[i]);
            }
        }
        return new SinkRow(
                SinkRow.Action.UPDATE,
                target.with(columns),
                kept.toArray(),
                rules.action() == SinkRow.Action.UPSERT ? unavailable : null);
    }

    private Mapping firstMapping(SinkRecord record) throws RowException {
        lacksTable.clear();
        renewIfOutdated(record);
        define(record);
        Mapping mapping = mapping(shapes.of(record), record.value() == null);
        TableName before = tablesOfTopics.put(record.topic(), mapping.target().table());
        if (before != null && !before.equals(mapping.target().table())) {
            mappings.clear();
        }
        return mapping;
    }

    /**
     * Rebuilds a record's table if the record is this task's first for the table, and needs other columns, other types or another key. The table must be empty,
     * and this connector must have made it for the record's topic. The topic must also have had no stored offsets when this task began.
     */
    private void renewIfOutdated(SinkRecord record) throws RowException {
        StagingTables stagingTables = tables.described().stagingTables();
        Catalog.Table table = tables.takeCleared(record);
        if (table != null && !tables.fits(record, table, shapes) && stagingTables.beginOutsideStep(table.name())) {
            try {
                tables.target(shapes.of(record));
                stagingTables.accept(table.name());
            } finally {
                stagingTables.settle(table.name()::equals);
                tables.forget();
            }
        }
    }

    /**
     * Like {@link Tables#fits}, but the record may be one that describes a table and carries no row. If the types in that description
     * {@linkplain #hasExactTypes can't be trusted}, this method returns true, so that the table is not rebuilt.
     */
    public boolean fits(SinkRecord record, Catalog.Table table) throws RowException {
        try {
            TableDescription definition = record.value() == null ? TableDescription.of(record) : null;
            return (definition != null && !hasExactTypes(record))
                    || tables.fits(
                            ids.replace(definition == null ? record : withSchemas(record, definition)), table, shapes);
        } catch (ValueException e) {
            throw new RowException("the record " + e.reason());
        }
    }

    /** Maps a shape to the columns of its table. It leaves out the columns that the database computes, unless they are part of the key. */
    private Mapping mapping(Shape shape, boolean deletes) throws RowException {
        Target all = tables.target(shape);
        if (deletes) {
            tables.described().beforeDeletes(all.table());
        }
        List<TableColumn> columns = new ArrayList<>();
        List<Input> inputs = new ArrayList<>();
        for (int i = 0; i < all.columns().size(); i++) {
            if (i < all.keys() || !all.columns().get(i).computed()) {
                columns.add(all.columns().get(i));
                inputs.add(shape.inputs().get(i));
            }
        }
        Target target = new Target(
                all.definition(),
                columns,
                all.keys(),
                tables.isSearched(shape, all),
                RowIds.isReplaced(shape.record()));
        if (rules.action() == SinkRow.Action.UPDATE && !deletes && columns.size() == all.keys()) {
            throw Code.INVALID_SETTING.error(
                    "table {}: nothing to update beside the primary key; set {insert.mode=upsert}, or see {fields.whitelist}",
                    target.table());
        }
        if (rules.action() == SinkRow.Action.UPSERT && !deletes && all.keys() > 0 && !target.isSearched()) {
            tables.requireUniqueKey(target);
        }
        Provenance from = tables.provenance(shape.record());
        BitSet behind = new BitSet();
        for (int i = 0; i < columns.size() && !deletes; i++) {
            Input input = inputs.get(i);
            behind.set(
                    i,
                    growth.isBehind(
                            target.table(),
                            columns.get(i),
                            input.schema() == null ? null : input.column().type(),
                            from.ownColumn(input.column().name())));
        }
        ColumnValues.Fitting[] fittings = Stream.concat(
                        IntStream.range(0, inputs.size()).mapToObj(i -> fitting(target, i, inputs.get(i))),
                        shape.copies().stream().map(copy -> fitting(target, copy.index(), copy.field())))
                .toArray(ColumnValues.Fitting[]::new);
        return new Mapping(target, inputs, fittings, shape.copies(), from, behind);
    }

    private static ColumnValues.Fitting fitting(Target target, int index, Input input) {
        return new ColumnValues.Fitting(target.columns().get(index).type(), input.schema());
    }
}
