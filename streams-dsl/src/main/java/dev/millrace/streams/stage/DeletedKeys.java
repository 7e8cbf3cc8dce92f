package dev.millrace.streams.stage;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.rows.ValueException;
import dev.millrace.streams.plan.StreamStep;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.json.Documents;
import dev.millrace.streams.record.mapping.RecordMapping;
import dev.millrace.streams.record.topic.TypedSerde;
import java.lang.reflect.Array;
import java.util.Objects;
import java.util.function.Function;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Finds the key that a tombstone deletes in a table whose keys are a part of the values. It gives the program's function a row with only
 * the source's key, and the function must return that. Any other key would need a second store. Any thread.
 */
final class DeletedKeys<V> implements StreamStep.KeyOfTombstone {

    private final String topic;
    private final Class<V> valueClass;
    private final Function<? super V, ?> keyOfValue;
    private volatile @Nullable RecordMapping known;

    DeletedKeys(String topic, Class<V> valueClass, Function<? super V, ?> keyOfValue) {
        this.topic = topic;
        this.valueClass = valueClass;
        this.keyOfValue = keyOfValue;
    }

    @Override
    public Object apply(@Nullable Object key, @Nullable Headers headers) {
        Header column = headers == null ? null : headers.lastHeader(TypedSerde.KEY_COLUMN);
        Object found;
        try {
            found = key == null || column == null || !valueClass.isRecord()
                    ? null
                    : find(key, new String(column.value(), UTF_8));
        } catch (ValueException | RuntimeException e) {
            throw refusal(e);
        }
        if (found == null) {
            throw refusal(null);
        }
        return found;
    }

    private @Nullable Object find(Object text, String column) throws ValueException {
        RecordMapping mapping =
                Objects.requireNonNullElseGet(known, () -> new RecordMapping(DeclaredType.of(valueClass)));
        known = mapping;
        int component = mapping.componentOf(column);
        if (component == RecordMapping.NONE) {
            return null;
        }
        Object key = Documents.to(mapping.type(component)).apply(text);
        @Nullable Object[] values = new Object[mapping.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = i == component ? key : filler(mapping.type(i), key);
        }
        return key.equals(keyOfValue.apply(valueClass.cast(mapping.create(values)))) ? key : null;
    }

    /** Returns a value for another component, which differs from the key. */
    private static @Nullable Object filler(DeclaredType type, Object key) throws ValueException {
        Object zero = type.raw().isPrimitive() ? Array.get(Array.newInstance(type.raw(), 1), 0) : null;
        return key.equals(zero) ? Documents.to(type).apply("1") : zero;
    }

    private IllegalArgumentException refusal(@Nullable Exception cause) {
        return new IllegalArgumentException(
                "Topic '" + topic + "' has a tombstone, which has no value to take the key from: "
                        + "read the topic's keys, with table(topic, keyClass, valueClass)",
                cause);
    }
}
