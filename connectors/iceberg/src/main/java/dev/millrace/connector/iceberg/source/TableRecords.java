package dev.millrace.connector.iceberg.source;

import dev.millrace.connector.iceberg.config.SourceConfig;
import dev.millrace.connector.iceberg.type.ColumnTypes;
import dev.millrace.connector.iceberg.type.Values;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** Makes the records for the rows of one version of a table. */
final class TableRecords {

    final List<NestedField> columns;
    final Map<String, String> partition;
    final List<String> key;
    final RepeatedKeys repeatedKeys = new RepeatedKeys();

    private final String name;
    private final TableTopics.Topic topic;
    private final Schema valueSchema;
    private final @Nullable Schema keySchema;

    TableRecords(SourceConfig config, TableTopics.Topic topic, BaseTable table) {
        this.name = topic.table();
        this.topic = topic;
        this.partition = Map.of(SourceConfig.PARTITION, name);
        this.columns = table.schema().columns();
        this.key = config.key().isEmpty() ? identifiers(table) : config.key();
        SchemaBuilder value = SchemaBuilder.struct();
        columns.forEach(column -> value.field(column.name(), ColumnTypes.schemaOf(column, "")));
        SchemaBuilder keyFields = SchemaBuilder.struct();
        for (String column : key) {
            Field field = value.field(column);
            if (field == null) {
                throw Code.MISSING_KEY.error(
                        "table {} has no column {}; correct {key.fields}", Term.table(name), Term.column(column));
            }
            keyFields.field(
                    column,
                    ConnectTypes.copy(field.schema(), false, field.schema().parameters()));
        }
        this.valueSchema = value.build();
        this.keySchema = key.isEmpty() ? null : keyFields.build();
    }

    /** Returns none if one of them is nested, since the others alone identify no row. */
    private static List<String> identifiers(BaseTable table) {
        Set<Integer> ids = table.schema().identifierFieldIds();
        List<String> names = table.schema().columns().stream()
                .filter(column -> ids.contains(column.fieldId()))
                .map(NestedField::name)
                .toList();
        return names.size() == ids.size() ? names : List.of();
    }

    Table describe() {
        return new Table(named(new SinkRecord(topic.name(), 0, keySchema, null, valueSchema, null, 0)))
                .withName(name)
                .withMayBeEmpty(true);
    }

    SourceRecord ofEmptyTable(SnapshotOffset offset) {
        return named(
                new TableDescription(valueSchema, key).toRecord(partition, offset.toMap(), topic.name(), keySchema));
    }

    SourceRecord of(@Nullable Object[] row, SnapshotOffset offset) throws ValueException {
        var value = new Struct(valueSchema);
        for (Field field : valueSchema.fields()) {
            try {
                value.put(
                        field,
                        ConnectValues.toConnect(
                                field.schema(), Values.toJava(columns.get(field.index()), row[field.index()])));
            } catch (ValueException e) {
                throw e.in(field.name());
            }
        }
        if (keySchema != null) {
            repeatedKeys.add(keyIn(row));
        }
        return named(new SourceRecord(
                partition,
                offset.toMap(),
                topic.name(),
                keySchema,
                keySchema == null ? null : keyOf(value),
                valueSchema,
                value));
    }

    private @Nullable Object[] keyIn(@Nullable Object[] row) {
        @Nullable Object[] parts = new Object[key.size()];
        for (int i = 0; i < parts.length; i++) {
            parts[i] = row[valueSchema.field(key.get(i)).index()];
        }
        return parts;
    }

    private <R extends ConnectRecord<R>> R named(R record) {
        if (topic.header() != null) {
            record.headers().add(topic.header());
        }
        return record;
    }

    private Struct keyOf(Struct value) {
        var struct = new Struct(keySchema);
        for (String column : key) {
            if (value.get(column) == null) {
                throw Code.MISSING_KEY.error(
                        "a row of table {} has no value in {}; choose other {key.fields}",
                        Term.table(name),
                        Term.column(column));
            }
            struct.put(column, value.get(column));
        }
        return struct;
    }
}
