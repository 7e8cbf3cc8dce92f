package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.rows.connect.KeyColumn;
import dev.millrace.rows.connect.TableHeader;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Remembers a value for each shape of record. */
final class ShapeCache<T> {

    /** Limits the cache, since records without a schema can have any number of different fields. */
    private static final int SHAPES_MAX = 1000;

    /**
     * Identifies a shape. {@code key} and {@code value} describe the structure of a record's key and value: by a schema, a map's field names, or a Java class.
     */
    private record ShapeKey(
            String topic,
            @Nullable Object key,
            @Nullable Object value,
            @Nullable String keyColumn) {

        boolean is(String topic, @Nullable Object key, @Nullable Object value, @Nullable String keyColumn) {
            return Objects.equals(this.topic, topic)
                    && Objects.equals(this.key, key)
                    && Objects.equals(this.value, value)
                    && Objects.equals(this.keyColumn, keyColumn);
        }
    }

    interface Maker<T> {
        T make(SinkRecord first) throws RowException;
    }

    private final boolean usesKey;
    private final Shapes shapes;
    private final Maker<T> maker;
    private final Map<ShapeKey, T> values = new HashMap<>();

    /** The entry for the last record. Most records are like the one before, and the hash of a schema is slow. */
    private Map.@Nullable Entry<ShapeKey, T> last;

    ShapeCache(RowRules rules, Shapes shapes, Maker<T> maker) {
        this.usesKey = rules.primaryKey().usesRecordKey();
        this.shapes = shapes;
        this.maker = maker;
    }

    T of(SinkRecord record) throws RowException {
        Object keyForm = usesKey ? form(record.keySchema(), record.key()) : null;
        Object valueForm = form(record.valueSchema(), record.value());
        String keyColumn = shapes.infersKey(record) ? KeyColumn.of(record) : null;
        String topic = Objects.requireNonNullElse(TableHeader.of(record), record.topic());
        if (last != null && last.getKey().is(topic, keyForm, valueForm, keyColumn)) {
            return last.getValue();
        }
        ShapeKey key = new ShapeKey(topic, copy(keyForm), copy(valueForm), keyColumn);
        T value = values.get(key);
        if (value == null) {
            value = maker.make(record);
            if (values.size() >= SHAPES_MAX) {
                values.clear();
            }
            values.put(key, value);
        }
        last = Map.entry(key, value);
        return value;
    }

    void clear() {
        last = null;
        values.clear();
    }

    private static @Nullable Object copy(@Nullable Object form) {
        return form instanceof Set<?> fields ? new HashSet<>(fields) : form;
    }

    private static @Nullable Object form(@Nullable Schema schema, @Nullable Object part) {
        if (part instanceof Struct struct) {
            return struct.schema();
        }
        if (part instanceof Map<?, ?> map) {
            return map.keySet();
        }
        if (part == null) {
            return null;
        }
        return schema == null ? part.getClass() : schema;
    }
}
