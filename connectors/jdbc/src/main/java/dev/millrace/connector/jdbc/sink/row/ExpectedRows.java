package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sink.row.value.ColumnText;
import dev.millrace.connector.jdbc.sink.row.value.ColumnValues;
import dev.millrace.connector.jdbc.sink.table.Provenance;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.connect.UnavailableValue;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.connect.verify.TargetRow;
import dev.millrace.rows.table.ColumnDefinition;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * Converts records to the rows that their tables should have, so that {@code verify} can compare them with the actual rows. It changes nothing in the database.
 *
 * <p>Each value becomes text, in the form in which its column would store it. If the column is missing or can't hold the value, the record's value becomes text
 * without that conversion.
 */
public final class ExpectedRows {

    private static final ValueText OWN_TEXT = ValueText.plain(ZoneOffset.UTC);

    /**
     * Tracks what the records converted so far would write to one table. {@code columns} collects the columns that they fill. {@code key} starts as the table's
     * primary key, and is then taken from the latest record that is not a tombstone.
     */
    private static final class Written {
        final Catalog.@Nullable Table table;
        final Set<String> columns = new LinkedHashSet<>();
        List<String> key;

        Written(Catalog.@Nullable Table table) {
            this.table = table;
            this.key = table == null ? List.of() : table.primaryKey();
        }
    }

    /** One value of a row. {@code type} and {@code form} are null if the table has no column for it. */
    private record Cell(
            Shape.Input input,
            @Nullable ColumnType type,
            @Nullable StoredForm form) {}

    private record Mapping(Written written, List<String> key, TargetRow.Layout layout, List<Cell> cells) {}

    private final Database database;
    private final RowRules rules;
    private final Tables tables;
    private final Shapes shapes;
    private final RowIds ids;
    private final ColumnValues values;
    private final ShapeCache<Mapping> mappings;
    private final Map<String, Written> written = new HashMap<>();

    public ExpectedRows(Database database, RowRules rules, Tables tables) {
        this.database = database;
        this.rules = rules;
        this.tables = tables;
        this.shapes = new Shapes(rules, tables);
        this.ids = new RowIds(rules, tables, shapes);
        this.values = rules.valuesFor(database.dialect().types());
        this.mappings = new ShapeCache<>(rules, shapes, this::mapping);
    }

    public String table(SinkRecord record) throws RowException {
        try {
            return note(tables.of(TableDescription.isAllOf(record) ? TableDescription.blankRow(record) : record));
        } catch (ValueException e) {
            throw new RowException("the record " + e.reason());
        }
    }

    /**
     * Restricts a table's {@link #target} to the columns in {@code key}, so that the caller can read the table's keys without its other columns. Returns the
     * table's name in the form that {@link #target} expects.
     */
    public String keysOf(TableName table, List<String> key) {
        String name = note(table);
        Written known = Objects.requireNonNull(written.get(name));
        known.key = key;
        known.columns.clear();
        known.columns.addAll(key);
        return name;
    }

    private String note(TableName wanted) {
        Catalog.Table table = tables.find(wanted);
        String name = (table == null ? wanted : table.name()).toString();
        written.computeIfAbsent(name, absent -> new Written(table));
        return name;
    }

    /**
     * Returns the named table as a {@link Target}; null if the table does not exist. The target has the key's columns and the columns that the records
     * converted so far would fill. If no record has been converted for the table, the target has all columns.
     */
    public @Nullable Target target(String name) {
        Written known = written.get(name);
        Catalog.Table table = known == null ? null : known.table;
        if (known == null || table == null) {
            return null;
        }
        List<String> key = table.columns().keySet().containsAll(known.key) ? known.key : List.of();
        Set<String> names = new LinkedHashSet<>(key);
        names.addAll(known.columns.isEmpty() ? table.columns().keySet() : known.columns);
        return new Target(
                table,
                names.stream()
                        .flatMap(column -> Stream.ofNullable(table.columns().get(column)))
                        .toList(),
                key.size());
    }

    /** Returns the existing tables that records have named so far. */
    public List<TableName> tables() {
        return written.values().stream()
                .flatMap(known -> Stream.ofNullable(known.table))
                .map(Catalog.Table::name)
                .toList();
    }

    /** Returns the columns that the sink does not fill, and that other writers may have filled. */
    public List<TableColumn> foreignColumns(Target target) {
        return target.definition().columns().values().stream()
                .filter(column -> !target.columns().contains(column)
                        && !column.computed()
                        && !column.identity()
                        && !column.primaryKey()
                        && !tables.isOwn(target.table(), column))
                .toList();
    }

    public TargetRow.Effect effect(int keys) {
        return keys > 0 && (rules.action() == SinkRow.Action.UPSERT || rules.deletes())
                ? TargetRow.Effect.REPLACES
                : TargetRow.Effect.ADDS;
    }

    public boolean deletesNothing(SinkRecord record) throws RowException {
        return ids.deletesNothing(record);
    }

    /** Returns the expected row of a record. The caller must first apply {@link KeylessRows#withoutKey} to the record, and pass the result. */
    public TargetRow of(SinkRecord delivered) throws RowException {
        SinkRecord record = ids.replace(delivered);
        Mapping mapping = mappings.of(record);
        if (record.value() != null) {
            mapping.written().key = mapping.key();
        }
        TargetRow.Layout layout = mapping.layout();
        @Nullable String[] texts = new String[mapping.cells().size()];
        int count = 0;
        for (Cell cell : mapping.cells()) {
            try {
                Object given = cell.input().source().value(record);
                if (count >= layout.keys() && UnavailableValue.is(given)) {
                    List<String> others = new ArrayList<>(layout.columns());
                    others.remove(count);
                    layout = new TargetRow.Layout(layout.table(), others, layout.keys());
                    texts = Arrays.copyOf(texts, others.size());
                } else {
                    texts[count++] = given == null ? null : text(cell, given);
                }
            } catch (ValueException e) {
                throw new RowException("field '" + cell.input().column().name() + "' " + e.reason());
            }
        }
        if (delivered.value() == null && record.value() != null) {
            return new TargetRow(layout, texts, TargetRow.Effect.RETRACTS);
        }
        return new TargetRow(
                layout, texts, KeylessRows.isDelete(record) ? TargetRow.Effect.DELETES : effect(layout.keys()));
    }

    private String text(Cell cell, Object given) throws ValueException {
        Schema schema = cell.input().schema();
        if (cell.type() == null || cell.form() == null) {
            return OWN_TEXT.of(schema, given);
        }
        try {
            Object value = Objects.requireNonNull(values.fit(cell.type(), schema, given));
            return ColumnText.of(database.dialect(), cell.type(), cell.form().of(value, ValueText.isNested(given)));
        } catch (ValueException e) {
            return OWN_TEXT.of(schema, given);
        }
    }

    private Mapping mapping(SinkRecord record) throws RowException {
        Shape shape = shapes.of(record);
        String name = note(shape.table());
        Written known = Objects.requireNonNull(written.get(name));

        Provenance from = tables.provenance(record);
        List<String> columns = new ArrayList<>();
        List<Cell> cells = new ArrayList<>();
        int keys = 0;
        for (Shape.Input input : shape.inputs()) {
            String field = input.column().name();
            TableColumn column = known.table == null ? null : known.table.column(field);
            keys += input.column().key() ? 1 : 0;
            if (column == null) {
                columns.add(field);
                cells.add(new Cell(input, null, null));
            } else if (input.column().key() || !column.computed()) {
                ColumnDefinition source = from.ownColumn(field);
                boolean isOfSource =
                        source != null && source.type().equals(column.type().name());
                columns.add(column.name());
                cells.add(new Cell(input, column.type(), new StoredForm(database, column.type(), isOfSource)));
            }
        }
        if (record.value() != null) {
            known.columns.addAll(columns);
        }
        return new Mapping(known, columns.subList(0, keys), new TargetRow.Layout(name, columns, keys), cells);
    }
}
