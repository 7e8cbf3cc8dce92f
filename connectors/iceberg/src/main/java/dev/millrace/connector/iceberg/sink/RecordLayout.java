package dev.millrace.connector.iceberg.sink;

import dev.millrace.connector.iceberg.index.Effect;
import dev.millrace.connector.iceberg.type.ColumnTypes;
import dev.millrace.connector.iceberg.type.Columns;
import dev.millrace.connector.iceberg.type.Values;
import dev.millrace.connector.storage.sink.row.Placeholders;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.Conversion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** The columns that the parts of similar records fill. The fields of the value and of the key have a column each, which they share if their names are equal. */
final class RecordLayout {

    static final String KEY_COLUMN = "record_key";
    static final String VALUE_COLUMN = "record_value";

    /**
     * A part of a record.
     *
     * @param field of the key's or value's struct; null for the whole key or value
     * @param repeats whether an earlier part fills the same column
     */
    record Part(
            boolean isOfKey,
            @Nullable Field field,
            Schema schema,
            Conversion toJava,
            int place,
            NestedField column,
            boolean repeats) {

        @Nullable
        Object convert(@Nullable Object value) throws ValueException {
            return Values.of(column, javaOf(value));
        }

        private @Nullable Object javaOf(@Nullable Object value) throws ValueException {
            try {
                Placeholders.requireNone(value);
                return value == null ? null : toJava.apply(value);
            } catch (ValueException e) {
                throw e.in(column.name());
            }
        }

        private @Nullable Object valueIn(SinkRecord record) {
            Object whole = isOfKey ? record.key() : record.value();
            if (field == null) {
                return whole;
            }
            return whole instanceof Struct struct ? Fields.value(struct, field) : ((Map<?, ?>) whole).get(field.name());
        }
    }

    /**
     * The facts of a record that decide its layout.
     *
     * @param key null without one, as is the value
     * @param keyColumn the name for a key that is a single value
     * @param description the text of a {@link TableDescription}
     */
    record Shape(
            Effect effect,
            @Nullable Schema key,
            @Nullable Schema value,
            String keyColumn,
            @Nullable String description) {

        Map<String, Schema> keyFields() {
            return fieldsOf(key, keyColumn);
        }

        Map<String, Schema> valueFields() {
            return fieldsOf(value, VALUE_COLUMN);
        }

        /** Returns the types for the columns. A row with an unusual value, such as NaN, has other ones than its description. */
        Map<String, Schema> fields() throws ValueException {
            Map<String, Schema> fields = keyFields();
            fields.keySet().removeAll(valueFields().keySet());
            fields.putAll(valueFields());
            if (description != null) {
                ConnectTypes.members(TableDescription.parse(description).columns())
                        .forEach(fields::replace);
            }
            return fields;
        }

        private static Map<String, Schema> fieldsOf(@Nullable Schema part, String wholeName) {
            if (part == null) {
                return new LinkedHashMap<>();
            }
            return hasFields(part) ? ConnectTypes.members(part) : new LinkedHashMap<>(Map.of(wholeName, part));
        }
    }

    final Shape shape;
    final Columns columns;
    final List<Part> parts = new ArrayList<>();
    final List<Integer> key;

    /** The columns that no part fills. */
    final List<NestedField> absent;

    /** The places of the absent columns that have a default for new rows. */
    final List<Integer> defaulted;

    /** The parts of a delete may lack their columns. */
    RecordLayout(Shape shape, Columns columns) throws ValueException {
        this.shape = shape;
        this.columns = columns;
        Set<String> names = shape.fields().keySet();
        addParts(false, shape.value, shape.valueFields(), names);
        addParts(true, shape.key, shape.keyFields(), names);
        key = parts.stream()
                .filter(part -> part.isOfKey || shape.effect == Effect.DELETE_ONE)
                .map(Part::place)
                .sorted()
                .toList();
        Set<Integer> filled = parts.stream().map(part -> part.column.fieldId()).collect(Collectors.toSet());
        absent = columns.fields().stream()
                .filter(column -> !filled.contains(column.fieldId()))
                .toList();
        defaulted = absent.stream()
                .filter(column -> column.writeDefault() != null)
                .map(columns.fields()::indexOf)
                .toList();
    }

    static boolean hasFields(Schema part) {
        return ConnectTypes.valueType(part) == ValueType.STRUCT
                && !part.fields().isEmpty();
    }

    private void addParts(boolean isOfKey, @Nullable Schema whole, Map<String, Schema> fields, Set<String> names) {
        fields.forEach((name, schema) -> {
            NestedField column = columns.find(name, names);
            if (column != null) {
                int place = columns.fields().indexOf(column);
                parts.add(new Part(
                        isOfKey,
                        whole != null && hasFields(whole) ? whole.field(name) : null,
                        schema,
                        ConnectValues.toJava(RecordMapper.isInferred(whole) ? null : schema),
                        place,
                        column,
                        parts.stream().anyMatch(part -> part.place == place)));
            }
        });
    }

    /** Returns whether the table has all columns by which a delete finds its row. */
    boolean findsRows() {
        return !key.isEmpty() && key.size() >= shape.keyFields().size();
    }

    List<String> keyNames() {
        return key.stream()
                .map(place -> columns.fieldOf(columns.fields().get(place)))
                .toList();
    }

    @Nullable
    Object[] rowOf(SinkRecord record) throws ValueException {
        @Nullable Object[] row = new Object[columns.fields().size()];
        for (Part part : parts) {
            Object value = read(part, record);
            if (part.repeats && part.column.type().isPrimitiveType() && !Objects.equals(value, row[part.place])) {
                throw new ValueException("differs between the key and the value, which share its column")
                        .in(part.column.name());
            }
            row[part.place] = value;
        }
        for (int place : defaulted) {
            NestedField column = columns.fields().get(place);
            row[place] = hasNullFor(column, record) ? null : column.writeDefault();
        }
        return row;
    }

    /** The nulls of a value without a schema are no parts. */
    private boolean hasNullFor(NestedField column, SinkRecord record) {
        return RecordMapper.isInferred(shape.value)
                && Fields.names(record.value()).stream().anyMatch(columns.fieldOf(column)::equalsIgnoreCase);
    }

    private @Nullable Object read(Part part, SinkRecord record) throws ValueException {
        Object value = part.valueIn(record);
        try {
            return part.convert(value);
        } catch (ValueException e) {
            if (value != null
                    && columns.isPinned(part.column)
                    && ConnectTypes.valueType(part.schema)
                            != ConnectTypes.valueType(ColumnTypes.schemaOf(part.column, ""))) {
                throw e.withRemedy(
                        "a partition or sort order keeps the type of its column, so drop the table to have it made again");
            }
            throw e;
        }
    }

    /** Returns the columns with more digits after the point for one of a record's decimals; null if none needs them. */
    @Nullable
    Columns finerFor(SinkRecord record) throws ValueException {
        for (Part part : parts) {
            Type type = ColumnTypes.finer(part.column.type(), part.schema, part.javaOf(part.valueIn(record)));
            if (type != null && !columns.isPinned(part.column)) {
                return columns.retyped(part.column, type);
            }
        }
        return null;
    }
}
