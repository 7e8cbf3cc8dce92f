package dev.millrace.connector.transforms;

import dev.cel.common.values.NullValue;
import dev.millrace.rows.connect.Fields;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.header.Headers;
import org.jspecify.annotations.Nullable;

/** Sets one place in a record to the result of an expression. One thread only. */
final class Assignment {

    private static final Schema EMPTY = SchemaBuilder.struct().optional().build();
    private static final Map<String, Schema> FIXED_TYPES = Map.of(
            "topic", Schema.STRING_SCHEMA, "partition", Schema.OPTIONAL_INT32_SCHEMA, "timestamp", Timestamp.SCHEMA);

    private final RecordPath target;
    private final @Nullable Schema type;
    private final Expression expression;
    private final ResultValues values;
    private final NumberResults numbers;

    /** The expression, if it only names a field. That field is copied with its schema. */
    private final @Nullable RecordPath copied;

    private final FieldAccess fields = new FieldAccess();

    /** The schema of the last result, for a null whose own type is not known. */
    private @Nullable Schema last;

    Assignment(RecordPath target, @Nullable Schema declared, String expression) {
        if (declared != null && FIXED_TYPES.containsKey(target.root())) {
            throw new IllegalArgumentException(target + " has a fixed type: remove the declared one");
        }
        this.target = target;
        this.type = declared == null ? FIXED_TYPES.get(target.root()) : declared;
        this.expression = new Expression(expression, type != null && ResultSchemas.isTime(type));
        this.values = new ResultValues(target);
        this.numbers = new NumberResults(this.expression);
        this.copied = type == null ? RecordPath.find(expression).orElse(null) : null;
    }

    <R extends ConnectRecord<R>> R apply(R record, boolean sqlRules) {
        if (record.value() == null && target.root().equals("value")) {
            return record;
        }
        try {
            return result(record, sqlRules)
                    .map(data -> set(record, sqlRules ? apartFromKey(target, record, data) : data))
                    .orElse(record);
        } catch (DataException e) {
            throw new DataException(target + ": " + e.getMessage(), e);
        }
    }

    boolean setsTopic() {
        return target.root().equals("topic");
    }

    /** Returns a record with the schemas that {@link #apply} gives; null if only the values tell them. */
    <R extends ConnectRecord<R>> @Nullable R describe(R given, boolean sqlRules) {
        Schema rows = given.valueSchema();
        if (!target.root().equals("value") || target.names().isEmpty() || !(given.value() instanceof Struct)) {
            return null;
        }
        R record = target.withWhole(given, new SchemaAndValue(rows, SampleValues.of(rows)));
        SchemaAndValue source = copied == null ? null : copied.read(record);
        SchemaAndValue field = target.read(record);
        Schema before = field == null ? null : field.schema();
        Schema schema = source == null ? type : source.schema();
        if (schema == null) {
            Object sample = expression.sample(record);
            Schema number = sqlRules
                    ? numbers.schema(record, Objects.requireNonNullElse(sample, NullValue.NULL_VALUE), before)
                    : null;
            schema = number != null || sample == null ? number : schema(sample, before);
        }
        return schema == null ? null : set(record, new SchemaAndValue(schema, SampleValues.of(schema)));
    }

    private Optional<SchemaAndValue> result(ConnectRecord<?> record, boolean sqlRules) {
        boolean withSchema = needsSchema(record);
        if (copied != null && copied.whole(record).value() != null) {
            SchemaAndValue field = copied.read(record);
            if (field != null && (target.names().isEmpty() || withSchema == (field.schema() != null))) {
                return Optional.of(field);
            }
        }
        if (sqlRules && type == null && record.value() instanceof Struct value) {
            Field field = expression.field(value.schema());
            if (field != null && withSchema) {
                return Optional.of(new SchemaAndValue(field.schema(), Fields.value(value, field)));
            }
        }
        return expression.evaluate(record, sqlRules).flatMap(result -> {
            boolean isNull = result instanceof NullValue;
            if (isNull && (target.names().isEmpty() || !target.isInKeyOrValue())) {
                return Optional.of(SchemaAndValue.NULL);
            }
            SchemaAndValue field = target.read(record);
            Schema before = field == null ? null : field.schema();
            Schema number = sqlRules && type == null && withSchema ? numbers.schema(record, result, before) : null;
            if (number != null) {
                last = number;
                return Optional.of(
                        new SchemaAndValue(number, isNull ? null : values.of(numbers.rounded(result, number), number)));
            }
            if (isNull && sqlRules) {
                return type == null && withSchema
                        ? typedNull(record, before)
                        : Optional.of(new SchemaAndValue(type, null));
            }
            last = type == null && withSchema ? schema(result, before) : type;
            return Optional.of(new SchemaAndValue(last, values.of(result, last)));
        });
    }

    /** A sink takes such a column from the key, and would drop the result without a word. */
    static SchemaAndValue apartFromKey(RecordPath target, ConnectRecord<?> record, SchemaAndValue data) {
        if (target.root().equals("value") && target.names().size() == 1 && record.key() instanceof Struct key) {
            Field field = key.schema().field(target.names().get(0));
            if (field != null && !Objects.deepEquals(key.get(field), data.value())) {
                throw new DataException("the field is a part of the record's key: give the result another name");
            }
        }
        return data;
    }

    /** Returns nothing while the type of a new field is not known: the record then lacks the field. */
    private Optional<SchemaAndValue> typedNull(ConnectRecord<?> record, @Nullable Schema before) {
        Object sample = last == null ? expression.sample(record) : null;
        if (sample != null) {
            last = Objects.requireNonNullElseGet(numbers.schema(record, sample, before), () -> schema(sample, before));
        }
        Schema schema = last == null ? before : last;
        return Optional.ofNullable(schema).map(known -> new SchemaAndValue(FieldAccess.optional(known), null));
    }

    /** A time of Debezium that is computed from itself keeps its type, and with that its precision. */
    private Schema schema(Object result, @Nullable Schema before) {
        boolean isOwnTime = (result instanceof Instant || result instanceof Duration) && expression.usesAsTime(target);
        if (isOwnTime
                && before != null
                && ResultSchemas.isTime(before)
                && ResultSchemas.kind(before).equals("int")) {
            return before;
        }
        return ResultSchemas.of(result, before);
    }

    /** A field follows the key or value around it. A new key, and a header, follow the value. */
    private boolean needsSchema(ConnectRecord<?> record) {
        return (target.root().equals("key") && record.key() != null)
                ? record.keySchema() != null
                : record.valueSchema() != null;
    }

    private <R extends ConnectRecord<R>> R set(R record, SchemaAndValue data) {
        if (target.isInKeyOrValue()) {
            SchemaAndValue whole = target.whole(record);
            return target.withWhole(record, put(whole.value() == null ? null : whole, 0, data, needsSchema(record)));
        }
        String topic = record.topic();
        Integer partition = record.kafkaPartition();
        Long timestamp = record.timestamp();
        Headers headers = record.headers().duplicate();
        switch (target.root()) {
            case "topic" -> topic = (String) data.value();
            case "partition" -> partition = (Integer) data.value();
            case "timestamp" ->
                timestamp = data.value() instanceof java.util.Date date
                        ? Timestamp.fromLogical(Timestamp.SCHEMA, date)
                        : null;
            default -> headers.remove(target.names().get(0)).add(target.names().get(0), data);
        }
        if (topic == null && target.root().equals("topic")) {
            throw new DataException("the result is null");
        }
        if (partition != null && partition < 0 && target.root().equals("partition")) {
            throw new DataException("the result is negative");
        }
        return record.newRecord(
                topic,
                partition,
                record.keySchema(),
                record.key(),
                record.valueSchema(),
                record.value(),
                timestamp,
                headers);
    }

    /** Sets a field, and creates the missing structs or maps around it. */
    private SchemaAndValue put(@Nullable SchemaAndValue present, int depth, SchemaAndValue data, boolean withSchema) {
        if (depth == target.names().size()) {
            return data;
        }
        SchemaAndValue parent = present;
        if (parent == null || parent.value() == null) {
            Schema schema = !withSchema ? null : parent == null ? EMPTY : parent.schema();
            parent = new SchemaAndValue(
                    schema, schema != null && schema.type() == Schema.Type.STRUCT ? new Struct(schema) : Map.of());
        }
        String name = target.names().get(depth);
        return fields.with(parent, name, put(FieldAccess.get(parent, name), depth + 1, data, withSchema));
    }
}
