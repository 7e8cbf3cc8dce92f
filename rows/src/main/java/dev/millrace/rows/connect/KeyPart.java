package dev.millrace.rows.connect;

import dev.millrace.rows.ValueException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * A part of a record's key that fills one column.
 *
 * @param name of its own column; empty for a key that is a single value
 * @param path the fields that lead to it
 * @param isUnnamed whether the user has not named it, as in the keys of a job's windows and rankings
 */
public record KeyPart(String name, List<String> path, boolean isUnnamed) {

    /** A key that is a single value. */
    public static final KeyPart WHOLE = new KeyPart("", List.of(), true);

    static final String RANK = "rank";

    private static final String GROUP = "group";
    private static final String START = "windowStart";
    private static final String END = "windowEnd";

    /** The fields that the streams library names, by the name of their schema. */
    private static final Map<String, Set<String>> OF_LIBRARY =
            Map.of("Windowed", Set.of("key", START, END), "Rank", Set.of(GROUP, RANK));

    /** Returns the fields of a key, or the key itself if it has none. */
    public static List<KeyPart> of(Object key) {
        if (!Fields.areIn(key)) {
            return List.of(WHOLE);
        }
        String type =
                key instanceof Struct struct ? String.valueOf(struct.schema().name()) : "";
        Set<String> unnamed = OF_LIBRARY.getOrDefault(type, Set.of());
        return Fields.names(key).stream()
                .map(name -> new KeyPart(name, List.of(name), unnamed.contains(name)))
                .toList();
    }

    /** Returns the same, with the two bounds in place of a window that is the group of a ranking. */
    public static List<KeyPart> withBounds(Object key) {
        return of(key).stream()
                .flatMap(part -> part.isUnnamed
                                && part.name.equals(GROUP)
                                && isWindow(((Struct) key).schema().field(GROUP).schema())
                        ? Stream.of(
                                new KeyPart(START, List.of(GROUP, "start"), true),
                                new KeyPart(END, List.of(GROUP, "end"), true))
                        : Stream.of(part))
                .toList();
    }

    private static boolean isWindow(Schema schema) {
        return "Window".equals(schema.name())
                && schema.type() == Schema.Type.STRUCT
                && schema.fields().stream().map(Field::name).toList().equals(List.of("start", "end"))
                && schema.fields().stream().allMatch(field -> field.schema().type() == Schema.Type.INT64);
    }

    /** Returns whether this is one of the bounds that {@link #withBounds} adds. */
    public boolean isBound() {
        return path.size() > 1;
    }

    public SchemaAndValue read(ConnectRecord<?> record) {
        SchemaAndValue part = new SchemaAndValue(record.keySchema(), record.key());
        for (String field : path) {
            part = Objects.requireNonNullElse(Fields.find(part.value(), field), SchemaAndValue.NULL);
        }
        return isBound()
                ? new SchemaAndValue(
                        Timestamp.SCHEMA,
                        part.value() instanceof Long ms ? Timestamp.toLogical(Timestamp.SCHEMA, ms) : null)
                : part;
    }

    /** Returns whether a field of the record's value equals this part. */
    public boolean isIn(String field, ConnectRecord<?> record) {
        SchemaAndValue other = Fields.find(record.value(), field);
        Object own = comparable(read(record));
        return own != null && other != null && Objects.deepEquals(own, comparable(other));
    }

    /** Numbers become text, since a job may have read a number as a key of text. A malformed value equals nothing. */
    static @Nullable Object comparable(SchemaAndValue data) {
        try {
            Object value = ConnectValues.toJava(data.schema(), data.value());
            return value instanceof Number || value instanceof Boolean ? value.toString() : value;
        } catch (ValueException e) {
            return null; // The sink refuses it with its place.
        }
    }
}
