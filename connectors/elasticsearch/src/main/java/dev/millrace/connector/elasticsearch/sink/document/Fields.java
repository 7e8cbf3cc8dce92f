package dev.millrace.connector.elasticsearch.sink.document;

import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Reads fields of values by their path, such as {@code user.name}. */
final class Fields {

    private Fields() {}

    /** Returns null when the value has no such field. */
    static @Nullable Object find(@Nullable Object value, String path) {
        Object found = value;
        for (String name : path.split("\\.", -1)) {
            if (found instanceof Struct struct) {
                Field field = struct.schema().field(name);
                found = field == null ? null : struct.get(field);
            } else if (found instanceof Map<?, ?> map) {
                found = map.get(name);
            } else {
                return null;
            }
        }
        return found;
    }
}
