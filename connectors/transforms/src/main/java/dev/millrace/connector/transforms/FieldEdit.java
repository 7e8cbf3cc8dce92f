package dev.millrace.connector.transforms;

import dev.millrace.rows.connect.ConnectTypes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;

/** Replaces or removes an existing field at a path. The path leads through each item of an array. One thread only. */
final class FieldEdit {

    private final RecordPath path;
    private final FieldAccess fields = new FieldAccess();

    interface Change {
        /** Returns the new field, or null to remove it. Without a value, only the schema counts. */
        @Nullable
        SchemaAndValue apply(SchemaAndValue field);
    }

    FieldEdit(RecordPath path) {
        this.path = path;
    }

    <R extends ConnectRecord<R>> R apply(R record, Change change) {
        SchemaAndValue whole = path.whole(record);
        if (whole.value() == null) {
            return record;
        }
        if (!(whole.value() instanceof Struct || whole.value() instanceof Map || whole.value() instanceof List)) {
            throw new DataException(
                    path + ": a " + whole.value().getClass().getSimpleName() + " has no fields: check the converter");
        }
        return path.withWhole(record, edit(whole, 0, change));
    }

    private SchemaAndValue edit(SchemaAndValue data, int depth, Change change) {
        String name = path.names().get(depth);
        return eachItem(data, parent -> {
            SchemaAndValue field = FieldAccess.get(parent, name);
            return field == null
                    ? parent
                    : fields.with(
                            parent,
                            name,
                            depth + 1 == path.names().size() ? change.apply(field) : edit(field, depth + 1, change));
        });
    }

    /** Changes each item of an array, or else the data itself. */
    static SchemaAndValue eachItem(SchemaAndValue data, UnaryOperator<SchemaAndValue> change) {
        Schema schema = data.schema();
        if (schema == null ? !(data.value() instanceof List) : schema.type() != Schema.Type.ARRAY) {
            return change.apply(data);
        }
        Schema before = schema == null ? null : schema.valueSchema();
        Schema after = null;
        List<Object> items = new ArrayList<>();
        for (Object item : data.value() instanceof List<?> list ? list : List.of()) {
            SchemaAndValue changed = eachItem(new SchemaAndValue(before, item), change);
            items.add(changed.value());
            after = item == null ? after : changed.schema();
        }
        if (schema == null) {
            return new SchemaAndValue(null, items);
        }
        Schema ofItems = after == null
                ? eachItem(new SchemaAndValue(before, null), change).schema()
                : after;
        return new SchemaAndValue(
                ConnectTypes.withMembers(schema, Collections.singletonMap("value", ofItems)),
                data.value() == null ? null : items);
    }
}
