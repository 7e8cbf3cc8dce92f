package dev.millrace.connect.task;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.rows.Printable;
import java.util.stream.Collectors;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Struct;

/** Names a row for people: by its key, or else by its first values. */
public final class RowName {

    private static final int VALUES_MAX = 3;
    private static final int LENGTH_MAX = 100;

    private RowName() {}

    /** Returns a text such as {@code the key 7} or {@code the values id=7, name="Ada"}. */
    public static String of(ConnectRecord<?> record) {
        JsonNode key = PlainValues.decoded(record.keySchema(), record.key());

        return hasKey(record)
                ? "the key " + text(key, key.size())
                : "the values " + text(PlainValues.decoded(record.valueSchema(), record.value()), VALUES_MAX);
    }

    public static boolean hasKey(ConnectRecord<?> record) {
        return record.key() != null
                && !(record.key() instanceof Struct key && key.schema().fields().isEmpty());
    }

    private static String text(JsonNode fields, int fieldsMax) {
        if (!fields.isObject()) {
            return shortened(fields.isTextual() ? fields.asText() : fields.toString());
        }
        return fields.propertyStream()
                .limit(fieldsMax)
                .map(field -> shortened(field.getKey() + "=" + field.getValue()))
                .collect(Collectors.joining(", "));
    }

    private static String shortened(String text) {
        return Printable.line(text.length() > LENGTH_MAX ? text.substring(0, LENGTH_MAX) + "..." : text);
    }
}
