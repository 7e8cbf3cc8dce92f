package dev.millrace.connector.storage.source.format;

import dev.millrace.connector.storage.text.ColumnNames;
import dev.millrace.connector.storage.text.MalformedRowException;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.contract.batch.BatchSchema;
import dev.millrace.rows.contract.batch.RowBatch;
import dev.millrace.rows.contract.batch.SchemaAndRows;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.Times;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Takes a record's key and time from its value. Immutable. */
public final class RecordShape {

    private static final Set<ValueType> RECORD_TIMES =
            Set.of(ValueType.INT64, ValueType.TIMESTAMP, ValueType.LOCAL_TIMESTAMP);

    private final List<Field> keyFields = new ArrayList<>();
    private final @Nullable Schema keySchema;
    private final boolean isKeyComposite;
    private final @Nullable Field timestampField;
    private final Schema valueSchema;
    private final @Nullable BatchSchema valueColumns;
    private final @Nullable BatchSchema keyColumns;

    /**
     * @param timestampField null for none
     * @throws IllegalArgumentException when a field does not exist, or can't be a time
     */
    public RecordShape(Schema valueSchema, KeyShape key, @Nullable String timestampField) {
        this.valueSchema = valueSchema;
        for (String name : key.fields()) {
            this.keyFields.add(field(name, "key.fields"));
        }
        this.keySchema = key.schema().apply(keyFields);
        this.isKeyComposite = keySchema != null && ConnectTypes.valueType(keySchema) == ValueType.STRUCT;
        this.timestampField = timestampField == null ? null : field(timestampField, "timestamp.field");
        this.keyColumns = keySchema == null ? null : BatchSchema.of(keySchema);
        boolean isKeyCopied = keySchema == null
                || (keyColumns != null
                        && keyColumns
                                .columns()
                                .equals(keyFields.stream().map(Field::schema).toList()));
        this.valueColumns = isKeyCopied && timestampField == null ? BatchSchema.of(valueSchema) : null;
        if (this.timestampField != null
                && !RECORD_TIMES.contains(ConnectTypes.valueType(this.timestampField.schema()))) {
            throw Code.INVALID_SETTING
                    .of(
                            "{timestamp.field} '{}' must be of type timestamp, or int64 with milliseconds since the epoch",
                            timestampField)
                    .inside(IllegalArgumentException::new);
        }
    }

    public Schema valueSchema() {
        return valueSchema;
    }

    /** Returns null if the records don't fit a batch, or if their keys or times need checks. */
    public @Nullable BatchSchema valueColumns() {
        return valueColumns;
    }

    /** Returns null for records without a key. */
    public @Nullable SchemaAndRows keys(RowBatch values) {
        return keyColumns == null
                ? null
                : new SchemaAndRows(keyColumns, values.select(keyFields.stream().mapToInt(Field::index)));
    }

    public List<String> keyNames() {
        return keyFields.stream().map(Field::name).toList();
    }

    public boolean isInKey(Field field) {
        return keyFields.contains(field);
    }

    public @Nullable Schema keySchema() {
        return keySchema;
    }

    /**
     * The record's key, or null when it has none.
     *
     * @throws MalformedRowException when a field is null that may not be null in the key
     */
    public @Nullable Object key(Struct value) throws MalformedRowException {
        if (keySchema == null) {
            return null;
        }
        if (!isKeyComposite) {
            return value.get(keyFields.get(0));
        }
        Struct key = new Struct(keySchema);
        for (Field field : keyFields) {
            Field inKey = keySchema.field(field.name());
            Object fieldValue = value.get(field);
            if (fieldValue == null && !inKey.schema().isOptional()) {
                throw new MalformedRowException("field '" + field.name() + "' of the key is empty");
            }
            key.put(inKey, fieldValue);
        }
        return key;
    }

    /**
     * Returns the record's time in milliseconds since the epoch, or null to leave it to the producer.
     *
     * @throws MalformedRowException for a time before the epoch: a record can't have one
     */
    public @Nullable Long timestamp(Struct value) throws MalformedRowException {
        if (timestampField == null) {
            return null;
        }
        Object time = value.get(timestampField);
        if (time == null) {
            return null;
        }
        long epochMs;
        try {
            Object moment = ConnectValues.toJava(timestampField.schema(), time);
            epochMs = moment instanceof Long number
                    ? number
                    : Times.toInstant(Objects.requireNonNull(moment), ZoneOffset.UTC)
                            .toEpochMilli();
        } catch (ValueException e) {
            throw new MalformedRowException("field '" + timestampField.name() + "' " + e.reason());
        }
        if (epochMs < 0) {
            throw new MalformedRowException("field '" + timestampField.name() + "' is before 1970");
        }
        return epochMs;
    }

    private Field field(String name, String setting) {
        List<String> names = valueSchema.fields().stream().map(Field::name).toList();
        int index = ColumnNames.indexOf(names, name);
        if (index < 0) {
            throw Code.INVALID_SETTING
                    .of(
                            "{}: there is no field '{}'; the fields are: {}",
                            Term.setting(setting),
                            name,
                            String.join(", ", names))
                    .inside(IllegalArgumentException::new);
        }
        return valueSchema.fields().get(index);
    }
}
