package dev.millrace.connector.storage.sink.row;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.connect.UnavailableValue;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Finds Debezium's placeholder for an unavailable value. A file has no earlier row whose value could stay. */
public final class Placeholders {

    private Placeholders() {}

    /** Throws when a value is the placeholder, or has it in a nested field. */
    public static void requireNone(@Nullable Object value) throws ValueException {
        if (UnavailableValue.is(value)) {
            throw new ValueException(UnavailableValue.REASON);
        }
        if (value instanceof String) {
            return;
        }
        if (value instanceof Struct struct) {
            for (Field field : struct.schema().fields()) {
                requireNone(field.name(), Fields.value(struct, field));
            }
        } else if (value instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                requireNone(String.valueOf(entry.getKey()), entry.getValue());
            }
        }
    }

    public static void requireNone(String name, @Nullable Object value) throws ValueException {
        try {
            requireNone(value);
        } catch (ValueException e) {
            throw e.in(name);
        }
    }
}
