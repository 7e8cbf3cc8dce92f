package dev.millrace.connector.iceberg.sink;

import static java.util.Objects.requireNonNull;

import dev.millrace.connector.iceberg.index.Effect;
import dev.millrace.connector.iceberg.table.Change;
import dev.millrace.connector.iceberg.type.ColumnTypes;
import dev.millrace.connector.iceberg.type.Columns;
import dev.millrace.connector.iceberg.type.Evolution;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.connect.HeaderText;
import dev.millrace.rows.connect.KeyColumn;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.RepeatedKey;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.connect.WiderTypes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Turns the records of one table into changes, and evolves its columns for them. It touches no catalog. One thread. */
final class RecordMapper {

    private static final int LAYOUTS_MAX = 16;

    /** The name of the struct that stands for a map without a schema. */
    private static final String INFERRED = "millrace.Inferred";

    private final ColumnTypes types;
    private final Deque<RecordLayout> layouts = new ArrayDeque<>();
    private final Set<Integer> absentInUpserts = new HashSet<>();
    private Columns columns;
    private List<String> key;
    private @Nullable RecordLayout last;

    /** @param key the fields of the table's last key */
    RecordMapper(ColumnTypes types, Columns columns, List<String> key) {
        this.types = types;
        this.columns = columns;
        this.key = key;
    }

    Columns columns() {
        return columns;
    }

    List<String> key() {
        return key;
    }

    /** Returns the layout of the last row. */
    RecordLayout lastLayout() {
        return requireNonNull(last);
    }

    /** Returns whether the last row's schema has no field for a column or member. A row without a schema may just leave out its nulls. */
    boolean lacks(int id) {
        return last != null
                && !isInferred(last.shape.value())
                && last.parts.stream()
                        .noneMatch(part -> TypeUtil.indexById(Types.StructType.of(part.column()))
                                .containsKey(id));
    }

    /** Returns the columns for which the schema of some row with a key has had no field. */
    List<Types.NestedField> absentInUpserts() {
        return columns.fields().stream()
                .filter(column -> absentInUpserts.contains(column.fieldId()))
                .toList();
    }

    /** Forgets all that earlier rows have shown, since they are deleted. */
    void onTruncated() {
        layouts.clear();
        key = List.of();
        last = null;
    }

    /** Returns null for a record that changes no row. A refused record leaves the columns as they are. */
    @Nullable
    Change map(SinkRecord record, Evolution.Rule rule) throws ValueException {
        if (record.value() == null) {
            return TableDescription.isAllOf(record) ? describe(record, rule) : delete(record);
        }
        boolean hasKey = hasKey(record);
        RecordLayout layout = layoutOf(
                new RecordLayout.Shape(
                        hasKey ? Effect.REPLACE : Effect.ADD,
                        hasKey ? keySchemaOf(record) : null,
                        schemaOf(record.valueSchema(), record.value(), false),
                        hasKey ? keyColumnOf(record) : "",
                        HeaderText.of(record, TableDescription.HEADER)),
                rule);
        @Nullable Object[] row;
        try {
            row = layout.rowOf(record);
        } catch (ValueException e) {
            // A decimal may need a larger scale. The rule is TEXT if the table's rows have not fitted such a column.
            Columns finer = rule == Evolution.Rule.KEEP || rule == Evolution.Rule.TEXT ? null : layout.finerFor(record);
            if (finer == null) {
                throw e;
            }
            return mapTo(finer, record, rule);
        }
        if (layout != last) {
            columns = layout.columns;
            key = hasKey ? layout.keyNames() : key;
            last = layout;
            if (hasKey && !isInferred(layout.shape.value())) {
                layout.absent.forEach(column -> absentInUpserts.add(column.fieldId()));
            }
        }
        return new Change(columns, layout.shape.effect(), layout.key, row, 0);
    }

    private @Nullable Change mapTo(Columns other, SinkRecord record, Evolution.Rule rule) throws ValueException {
        Columns before = columns;
        columns = other;
        try {
            return map(record, rule);
        } catch (ValueException e) {
            columns = before;
            throw e;
        }
    }

    /** The key that a mirror makes up for a table without one gets no column. */
    static boolean hasKey(SinkRecord record) {
        return record.key() != null && !Mirror.isKeyless(record);
    }

    private @Nullable Change describe(SinkRecord record, Evolution.Rule rule) throws ValueException {
        TableDescription table = requireNonNull(TableDescription.of(record));
        // An empty file says that its columns are text, which must not widen those of earlier rows.
        columns = new Evolution(columns, types, rule == Evolution.Rule.RESET ? rule : Evolution.Rule.KEEP)
                .fit(ConnectTypes.members(table.columns()), table.key());
        return null;
    }

    private @Nullable Change delete(SinkRecord tombstone) throws ValueException {
        SinkRecord row = Mirror.deletedRow(tombstone).orElse(null);
        if (row == null && !hasKey(tombstone)) {
            return null;
        }
        String staying = Objects.requireNonNullElse(HeaderText.of(tombstone, Mirror.EQUAL_ROWS), "0");
        if (row != null && !staying.matches("\\d{1,18}")) {
            throw new ValueException("has a damaged header " + Mirror.EQUAL_ROWS);
        }
        RecordLayout layout = layoutOf(
                row == null
                        ? new RecordLayout.Shape(
                                Effect.DELETE, keySchemaOf(tombstone), null, keyColumnOf(tombstone), null)
                        : new RecordLayout.Shape(
                                Effect.DELETE_ONE, null, schemaOf(row.valueSchema(), row.value(), true), "", null),
                Evolution.Rule.KEEP);
        try {
            return layout.findsRows()
                    ? new Change(
                            columns,
                            layout.shape.effect(),
                            layout.key,
                            layout.rowOf(row == null ? tombstone : row),
                            row == null ? 0 : Long.parseLong(staying))
                    : null;
        } catch (ValueException noRowHasSuchValue) {
            return null;
        }
    }

    @SuppressWarnings("ReferenceEquality") // Equal columns share one instance.
    private RecordLayout layoutOf(RecordLayout.Shape shape, Evolution.Rule rule) throws ValueException {
        for (RecordLayout known : layouts) {
            if (known.columns == columns && known.shape.equals(shape)) {
                return known;
            }
        }
        // One record without a schema says nothing of the others.
        Evolution.Rule safe =
                isInferred(shape.value()) && (rule == Evolution.Rule.FOLLOW || rule == Evolution.Rule.RESET)
                        ? Evolution.Rule.JOIN
                        : rule;
        layouts.addFirst(new RecordLayout(
                shape,
                shape.effect().hasRow()
                        ? new Evolution(columns, types, safe)
                                .fit(
                                        shape.fields(),
                                        List.copyOf(shape.keyFields().keySet()))
                        : columns));
        if (layouts.size() > LAYOUTS_MAX) {
            layouts.removeLast();
        }
        return layouts.getFirst();
    }

    /** A key that is a single value has the name from its source, the table's key column, or the field that repeats it. */
    private String keyColumnOf(SinkRecord record) {
        if (Fields.areIn(record.key()) || Mirror.hasRowId(record)) {
            return RecordLayout.KEY_COLUMN;
        }
        String named = KeyColumn.of(record);
        if (named != null) {
            followRenamedKey(named, record);
            return named;
        }
        return key.size() == 1
                ? key.get(0)
                : Objects.requireNonNullElse(
                        new RepeatedKey(record, false).matches().get(0).field(), RecordLayout.KEY_COLUMN);
    }

    /** The bytes of such a key don't change with its name, so its source sends no deletes for the old rows. */
    private void followRenamedKey(String name, SinkRecord record) {
        if (key.size() == 1
                && !key.get(0).equals(name)
                && columns.find(name, List.of(name)) == null
                && !Fields.names(record.value()).contains(key.get(0))) {
            columns = columns.renamed(key.get(0), name);
            key = List.of(name);
        }
    }

    private static Schema keySchemaOf(SinkRecord record) {
        return schemaOf(record.keySchema(), record.key(), true);
    }

    /** @param needsNulls whether a field that is null counts, as in a key */
    private static Schema schemaOf(@Nullable Schema declared, Object data, boolean needsNulls) {
        if (data instanceof Struct struct) {
            return struct.schema();
        }
        if (declared != null || !(data instanceof Map<?, ?> map)) {
            return declared != null ? declared : requireNonNull(WiderTypes.holding(null, data));
        }
        SchemaBuilder struct = SchemaBuilder.struct().name(INFERRED).optional();
        map.forEach((name, value) -> {
            if (value != null || needsNulls) {
                struct.field(
                        String.valueOf(name),
                        Objects.requireNonNullElse(WiderTypes.holding(null, value), Schema.OPTIONAL_STRING_SCHEMA));
            }
        });
        return struct.build();
    }

    static boolean isInferred(@Nullable Schema schema) {
        return schema != null && INFERRED.equals(schema.name());
    }
}
