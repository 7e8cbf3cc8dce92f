package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.Dialects;
import dev.millrace.connector.jdbc.sink.row.Shape.Input;
import dev.millrace.connector.jdbc.sink.row.Shape.Source;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.DefinedTable;
import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.connect.KeyColumn;
import dev.millrace.rows.connect.KeyPart;
import dev.millrace.rows.connect.NearestType;
import dev.millrace.rows.connect.ResultKey;
import dev.millrace.rows.connect.history.History;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.table.ColumnDefinition;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.TimeText;
import dev.millrace.rows.value.Times;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * Decides which parts of a record go to which columns, and returns the result as a {@link Shape}. A part without a schema takes its type from the setting
 * {@code schemaless.fields}, or else from its column in the existing table. As a last resort, a key or a plain value takes the type of its Java class.
 */
final class Shapes {

    /** The fields for which the sink has already warned that their default replaces a null. */
    private final Set<String> defaulted = new HashSet<>();

    private final RowRules rules;
    private final RowRules.Fields fields;
    private final Tables tables;
    private final KeyColumns keyColumns;

    Shapes(RowRules rules, Tables tables) {
        this.rules = rules;
        this.fields = rules.fields();
        this.tables = tables;
        this.keyColumns = new KeyColumns(rules, tables);
    }

    KeyColumns keyColumns() {
        return keyColumns;
    }

    Shape of(SinkRecord record) throws RowException {
        return of(record, true);
    }

    Shape of(SinkRecord record, boolean withKey) throws RowException {
        if (record.value() == null && !rules.deletes()) {
            throw RowException.of("the record has no value; with {delete.enabled=true} that deletes its row");
        }
        if (record.value() == null && record.key() == null && rules.primaryKey().mode() == PrimaryKey.Mode.AUTO) {
            throw new RowException("the record has neither a key nor a value");
        }
        TableName table = tables.of(record);
        Map<String, Input> value = record.value() == null ? Map.of() : value(record, table);
        List<KeyColumns.Choice> inferred = withKey ? inferredKey(record, table) : List.of();
        List<Input> inputs = new ArrayList<>(withKey && inferred.isEmpty() ? keys(record, table, value) : List.of());
        List<Shape.Copy> copies = new ArrayList<>();
        for (KeyColumns.Choice choice : inferred) {
            KeyPart part = choice.part();
            // If the key and the value both have a field with this column's name, the column is filled from the key.
            boolean isOwn = part.path().equals(List.of(choice.column()));
            String name = isOwn ? null : Catalog.match(choice.column(), value.keySet());
            Input field = name == null ? null : value.get(name);
            if (field != null) {
                copies.add(new Shape.Copy(inputs.size(), part, field));
            }
            inputs.add(keyInput(record, table, part, name == null ? choice.column() : name, field));
        }
        List<String> keys = inputs.stream().map(key -> key.column().name()).toList();
        value.forEach((name, input) -> {
            if (!keys.contains(name) && (fields.includes(name) || !Fields.areIn(record.value()))) {
                inputs.add(input);
            }
        });
        if (inputs.isEmpty()) {
            throw RowException.of("no field is left to write; see {fields.whitelist}");
        }
        List<String> order = rules.primaryKey().mode() == PrimaryKey.Mode.AUTO || keys.contains(History.KEY_HASH)
                ? List.copyOf(value.keySet())
                : List.of();
        return tables.merged(new Shape(record, table, List.copyOf(inputs), copies, order));
    }

    /** Returns whether the key is a single value whose column the settings don't name. */
    boolean infersKey(SinkRecord record) {
        return rules.primaryKey().usesRecordKey()
                && record.key() != null
                && rules.primaryKey().fields().isEmpty()
                && !Fields.areIn(record.key());
    }

    /** Chooses the columns for a key with unnamed parts, such as a plain number. Returns an empty list if {@link #keys} must find the columns instead. */
    private List<KeyColumns.Choice> inferredKey(SinkRecord record, TableName wanted) throws RowException {
        if (infersKey(record)) {
            return List.of(new KeyColumns.Choice(KeyPart.WHOLE, keyColumn(record, wanted)));
        }
        List<String> named = rules.primaryKey().fields();
        if (rules.primaryKey().mode() == PrimaryKey.Mode.AUTO
                && named.size() == 1
                && record.key() != null
                && !Fields.areIn(record.key())) {
            return List.of(new KeyColumns.Choice(KeyPart.WHOLE, named.get(0)));
        }
        if (!rules.primaryKey().isInferred() || !KeyColumns.hasUnnamedParts(record)) {
            return List.of();
        }
        Catalog.Table table = tables.find(wanted);
        return table == null ? keyColumns.byRows(record, true) : keyColumns.byPrimaryKey(record, table);
    }

    private List<Input> keys(SinkRecord record, TableName table, Map<String, Input> value) throws RowException {
        List<String> names = rules.primaryKey().fields();
        return switch (rules.primaryKey().mode()) {
            case NONE -> List.of();
            case KAFKA ->
                List.of(
                        asKey(typed(names.get(0), Schema.STRING_SCHEMA, SinkRecord::originalTopic)),
                        asKey(typed(names.get(1), Schema.INT32_SCHEMA, SinkRecord::originalKafkaPartition)),
                        asKey(typed(names.get(2), Schema.INT64_SCHEMA, SinkRecord::originalKafkaOffset)));
            case RECORD_KEY -> recordKey(record, table, value);
            case AUTO -> record.key() == null ? chosen(value, names, "value") : recordKey(record, table, value);
            case RECORD_VALUE ->
                chosen(value, names.isEmpty() ? keyFields(tables.find(table), value.keySet()) : names, "value");
        };
    }

    /** Returns the field names that match the columns of the table's primary key; all {@code names} if there is no primary key or a column has no match. */
    static List<String> keyFields(Catalog.@Nullable Table table, Collection<String> names) {
        List<String> primaryKey = table == null ? List.of() : table.primaryKey();
        List<String> found = primaryKey.stream()
                .flatMap(column -> Stream.ofNullable(Catalog.match(column, names)))
                .toList();
        return found.isEmpty() || found.size() < primaryKey.size() ? List.copyOf(names) : found;
    }

    @SuppressWarnings("MixedMutabilityReturnType")
    private List<Input> recordKey(SinkRecord record, TableName table, Map<String, Input> value) throws RowException {
        List<String> names = rules.primaryKey().fields();
        Object key = record.key();
        if (key == null) {
            throw RowException.of("the record has no key, which {pk.mode=record_key} needs");
        }
        if (key instanceof Struct struct && Fields.areIn(key)) {
            Map<String, Input> all = fieldsOf(struct.schema(), true);
            // Only the value has the length of a char, since a key's bytes must not change with it.
            all.replaceAll((name, own) -> {
                Column ofValue = value.getOrDefault(name, own).column();
                return ofValue.charLength() > 0 ? new Input(ofValue, own.schema(), own.source()) : own;
            });
            return chosen(all, names.isEmpty() ? List.copyOf(all.keySet()) : names, "key");
        }
        if (key instanceof Map<?, ?> map) {
            List<Input> inputs = new ArrayList<>();
            for (String name : names.isEmpty() ? namesOf(map) : names) {
                inputs.add(asKey(untyped(name, table, map.get(name), entry(SinkRecord::key, name))));
            }
            if (inputs.isEmpty()) {
                throw new RowException("the key has no fields");
            }
            return inputs;
        }
        if (names.size() > 1) {
            throw RowException.of("the key is a single value: {pk.fields} must name the one column for it");
        }
        return List.of(keyInput(record, table, KeyPart.WHOLE, names.get(0), value.get(names.get(0))));
    }

    private Input keyInput(SinkRecord record, TableName table, KeyPart part, String name, @Nullable Input field)
            throws RowException {
        SchemaAndValue first = part.read(record);
        Source source = part.path().isEmpty()
                ? new Shape.BatchSource(SinkRecord::key, true, 0)
                : each -> part.read(each).value();
        Input own = single(name, table, first.schema(), first.value(), source);
        // With pk.mode=auto, a column that the key shares with a field gets the field's type. The key's own type is
        // less reliable, since a job may have read a numeric key as text.
        boolean hasFieldsType = rules.primaryKey().mode() == PrimaryKey.Mode.AUTO;
        return asKey(field != null && hasFieldsType ? new Input(field.column(), own.schema(), source) : own);
    }

    /**
     * Returns the column for a key that is a single value. The first choice is the column name that the source has sent. If the source has sent none, or the
     * table lacks that column, the table's primary key is used, provided that it has one column. The last resort, with {@code pk.mode=auto}, is a guess by
     * {@link KeyColumns#byRows}.
     */
    private String keyColumn(SinkRecord record, TableName wanted) throws RowException {
        String name = KeyColumn.of(record);
        Catalog.Table table = tables.find(wanted);
        if (table != null && table.primaryKey().size() == 1 && (name == null || table.column(name) == null)) {
            name = table.primaryKey().get(0);
        }
        if (name == null && rules.primaryKey().mode() == PrimaryKey.Mode.AUTO) {
            name = keyColumns.byRows(record, table == null).get(0).column();
        }
        if (name == null) {
            throw RowException.of(
                    "the key is a single value, and there is no table {} with a primary key of one column: {pk.fields} must"
                            + " name the one column for it",
                    wanted);
        }
        return name;
    }

    private static List<Input> chosen(Map<String, Input> all, List<String> names, String part) throws RowException {
        List<Input> keys = new ArrayList<>();
        for (String name : names) {
            Input input = all.get(name);
            if (input == null) {
                throw RowException.of(
                        "the {} has no field '{}', which {pk.fields} names; it has {}",
                        part,
                        name,
                        String.join(", ", all.keySet()));
            }
            keys.add(asKey(input));
        }
        return keys;
    }

    private Map<String, Input> value(SinkRecord record, TableName table) throws RowException {
        Object value = record.value();
        if (value instanceof Struct struct && Fields.areIn(value)) {
            return fieldsOf(struct.schema(), false);
        }
        if (value instanceof Map<?, ?> map) {
            return entriesOf(map, table);
        }
        String name = fields.valueColumn();
        if (name.isEmpty()) {
            throw RowException.of(
                    "the value is {}, not a struct or map of fields; name its column with {string.output.value.column.name},"
                            + " or use another converter",
                    value.getClass().getSimpleName());
        }
        return Map.of(name, single(name, table, record.valueSchema(), value, SinkRecord::value));
    }

    private Map<String, Input> fieldsOf(Schema schema, boolean isKey) throws RowException {
        Function<SinkRecord, Object> part = isKey ? SinkRecord::key : SinkRecord::value;
        Map<String, Input> inputs = new LinkedHashMap<>();
        for (Field field : schema.fields()) {
            Source source = fields.defaults()
                    ? record -> withDefault(record, (Struct) part.apply(record), field)
                    : record -> ((Struct) part.apply(record)).getWithoutDefault(field.name());
            inputs.put(
                    field.name(),
                    typed(field.name(), typeOf(field, schema), new Shape.BatchSource(source, isKey, field.index())));
        }
        return inputs;
    }

    /**
     * Returns a field's schema, marked with {@link NearestType} if its column should get the database's closest type, such as uuid in place of text. Two kinds
     * of field get the mark. The first is a duration, interval or UUID in the key of a query's result. The second is a JSON field from a source column that
     * stores JSON text exactly as it was written.
     *
     * <p>The mark is added here and not in the topic's schema, where it would change the serialized bytes of the keys.
     */
    private static Schema typeOf(Field field, Schema struct) throws RowException {
        try {
            boolean wantsNearest = switch (ConnectTypes.valueType(field.schema())) {
                case DURATION, INTERVAL, UUID -> ResultKey.NAME.equals(struct.name());
                case JSON -> keepsJsonText(DefinedTable.in(struct), field.name());
                default -> false;
            };
            return wantsNearest ? NearestType.mark(field.schema()) : field.schema();
        } catch (ValueException e) {
            throw new RowException("the record " + e.reason());
        }
    }

    private static boolean keepsJsonText(@Nullable DefinedTable source, String column) {
        ColumnDefinition definition = source == null ? null : source.columns().get(column);
        Dialect dialect = source == null ? null : Dialects.named(source.table().engine());
        return definition != null && (dialect == null || dialect.engine().keepsJsonText(definition.type()));
    }

    private @Nullable Object withDefault(SinkRecord record, Struct struct, Field field) {
        Object value = Fields.value(struct, field);
        if (value != null || field.schema().defaultValue() == null) {
            return value;
        }
        if (defaulted.add(field.name())) {
            Code.CHANGED_VALUE
                    .of(
                            "Field {} is null and is written as its default; {replace.null.with.default=false} keeps nulls.",
                            Term.column(field.name()).as(Printable.line(field.name())))
                    .about(Term.table(record.originalTopic()))
                    .raise();
        }
        return field.schema().defaultValue();
    }

    private Map<String, Input> entriesOf(Map<?, ?> value, TableName wanted) throws RowException {
        Map<String, Input> inputs = new LinkedHashMap<>();
        for (Column column : fields.declared()) {
            inputs.put(column.name(), declared(column.name(), column.type(), entry(SinkRecord::value, column.name())));
        }
        if (!inputs.isEmpty()) {
            return inputs;
        }
        Catalog.Table table = tables.find(wanted);
        if (table == null) {
            throw RowException.of(
                    "the value has no schema and there is no table {} to take one from; create the table, or name the types"
                            + " with {schemaless.fields}",
                    wanted);
        }
        for (String name : namesOf(value)) {
            if (table.column(name) != null) {
                inputs.put(name, ofTable(name, entry(SinkRecord::value, name)));
            } else if (fields.includes(name)) {
                throw RowException.of(
                        "table {} has no column for field '{}'; add one, or leave the field out with {fields.whitelist}",
                        wanted,
                        name);
            }
        }
        return inputs;
    }

    /** Sorts the names, so that all records give a key's fields in one order. */
    private static List<String> namesOf(Map<?, ?> map) {
        return map.keySet().stream().map(String::valueOf).sorted().toList();
    }

    private static Source entry(Function<SinkRecord, Object> part, String name) {
        return record -> ((Map<?, ?>) part.apply(record)).get(name);
    }

    private Input single(String name, TableName table, @Nullable Schema schema, Object example, Source source)
            throws RowException {
        return schema == null ? untyped(name, table, example, source) : typed(name, schema, source);
    }

    private Input untyped(String name, TableName wanted, @Nullable Object example, Source source) throws RowException {
        for (Column column : fields.declared()) {
            if (column.name().equalsIgnoreCase(name)) {
                return declared(name, column.type(), source);
            }
        }
        Catalog.Table table = tables.find(wanted);
        if (table != null && table.column(name) != null) {
            return ofTable(name, source);
        }
        Schema.Type type =
                example == null || example instanceof BigDecimal ? null : ConnectSchema.schemaType(example.getClass());
        if (type == null || !type.isPrimitive()) {
            throw RowException.of("column '{}': no type is known; name it with {schemaless.fields}", name);
        }
        return new Input(new Column(name, new SchemaBuilder(type).build(), false), null, source);
    }

    private static Input typed(String name, Schema schema, Source source) {
        return new Input(new Column(name, schema, false), schema, source);
    }

    /** Returns an input for a value that has no schema and goes to an existing column. The input's string type is only a placeholder. */
    private static Input ofTable(String name, Source source) {
        return new Input(new Column(name, Schema.OPTIONAL_STRING_SCHEMA, false), null, source);
    }

    /**
     * Returns an input whose type is declared in {@code schemaless.fields}. It converts dates, times and timestamps to {@code java.time} values, since Kafka
     * Connect's own types can hold neither microseconds nor timestamps without a zone.
     */
    private static Input declared(String name, Schema schema, Source source) {
        ValueType type = ConnectTypes.valueType(schema);
        if (type != ValueType.DATE && type != ValueType.TIME && type != ValueType.TIMESTAMP) {
            return typed(name, schema, record -> ConnectValues.toConnect(schema, source.value(record)));
        }
        return new Input(new Column(name, schema, false), null, record -> {
            Object value = source.value(record);
            return value instanceof String text ? time(type, text) : ConnectValues.toJava(schema, value);
        });
    }

    private static Temporal time(ValueType type, String text) throws ValueException {
        return switch (type) {
            case DATE -> Times.toDate(text, ZoneOffset.UTC);
            case TIME -> Times.toTime(text, ZoneOffset.UTC);
            default ->
                TimeText.parse(text) instanceof LocalDateTime local ? local : Times.toInstant(text, ZoneOffset.UTC);
        };
    }

    private static Input asKey(Input input) {
        return new Input(
                new Column(input.column().name(), input.column().type(), true), input.schema(), input.source());
    }
}
