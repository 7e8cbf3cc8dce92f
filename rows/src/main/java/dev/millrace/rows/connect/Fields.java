package dev.millrace.rows.connect;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Reads the fields of structs and of maps. */
public final class Fields {

    private Fields() {}

    /** Returns whether a key or value has fields. */
    public static boolean areIn(@Nullable Object part) {
        return ValueText.isNested(part) && !(part instanceof Collection);
    }

    /** Returns the names of the fields, in order; none for a value without fields. */
    public static List<String> names(@Nullable Object part) {
        if (part instanceof Struct struct && areIn(part)) {
            return struct.schema().fields().stream().map(Field::name).toList();
        }
        return part instanceof Map<?, ?> map
                ? map.keySet().stream().map(String::valueOf).toList()
                : List.of();
    }

    /** Returns a field's value. Unlike with {@code Struct.get}, a default replaces null only where null is not allowed. */
    public static @Nullable Object value(Struct struct, Field field) {
        Schema schema = field.schema();
        return schema.defaultValue() != null && schema.isOptional()
                ? struct.getWithoutDefault(field.name())
                : struct.get(field);
    }

    /** Returns a field; null when it is missing. Dots lead into nested fields, unless a field has the whole name. */
    public static @Nullable SchemaAndValue find(@Nullable Object fields, String name) {
        SchemaAndValue whole = own(fields, name);
        if (whole != null) {
            return whole;
        }
        for (int dot = name.indexOf('.'); dot >= 0; dot = name.indexOf('.', dot + 1)) {
            SchemaAndValue outer = own(fields, name.substring(0, dot));
            if (outer != null) {
                return find(outer.value(), name.substring(dot + 1));
            }
        }
        return null;
    }

    public static @Nullable Schema keySchema(@Nullable Schema map) {
        return map != null && map.type() == Schema.Type.MAP ? map.keySchema() : null;
    }

    public static @Nullable Schema valueSchema(@Nullable Schema container) {
        return container != null && (container.type() == Schema.Type.MAP || container.type() == Schema.Type.ARRAY)
                ? container.valueSchema()
                : null;
    }

    private static @Nullable SchemaAndValue own(@Nullable Object fields, String name) {
        if (fields instanceof Struct struct) {
            Field field = struct.schema().field(name);
            return field == null ? null : new SchemaAndValue(field.schema(), value(struct, field));
        }
        return fields instanceof Map<?, ?> map && map.containsKey(name)
                ? new SchemaAndValue(null, map.get(name))
                : null;
    }
}
