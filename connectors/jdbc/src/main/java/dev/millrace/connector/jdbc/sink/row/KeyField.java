package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.sink.row.Shape.Input;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.KeyColumn;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Chooses the column for a key that is a single value without a name, such as the key of a job's result. */
final class KeyField {

    private static final String FALLBACK = "record_key";

    private KeyField() {}

    /** Returns the only field of the value that repeats the key, or else the name for a column of its own. */
    static String choose(SinkRecord record, Map<String, Input> value) throws RowException {
        Map<String, @Nullable Object> fields = new HashMap<>();
        for (Map.Entry<String, Input> field : value.entrySet()) {
            try {
                fields.put(field.getKey(), field.getValue().source().value(record));
            } catch (ValueException e) {
                throw new RowException("field '" + field.getKey() + "' " + e.reason());
            }
        }
        return Objects.requireNonNullElse(KeyColumn.repeatedIn(fields, record.key()), FALLBACK);
    }
}
