package dev.millrace.streams.process;

import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.plan.WindowedKeys;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;

/**
 * Writes the windowed keys of an output topic with the default key serde. A serde that accepts any type, such as one for JSON, writes the whole
 * key. Any other serde writes the inner key, and the window is appended.
 */
final class WholeOrWindowedSerializer implements Serializer<Object> {

    private final Serializer<Object> whole;
    private final Serializer<Windowed<Object>> windowed;
    private boolean refusesWhole;

    private WholeOrWindowedSerializer(Serde<Object> defaultSerde, WindowedKeys<?> keys) {
        this.whole = defaultSerde.serializer();
        this.windowed = keys.around(defaultSerde).serializer();
    }

    @SuppressWarnings("unchecked") // A default serde has no static type.
    static Serde<Object> serde(Serde<?> defaultSerde, WindowedKeys<?> keys) {
        var erased = (Serde<Object>) defaultSerde;
        return Serdes.serdeFrom(new WholeOrWindowedSerializer(erased, keys), erased.deserializer());
    }

    @Override
    public byte[] serialize(String topic, Object key) {
        return serialize(topic, new RecordHeaders(), key);
    }

    @Override
    @SuppressWarnings("unchecked") // The stream has the keys of a windowed aggregate.
    public byte[] serialize(String topic, Headers headers, Object key) {
        if (!refusesWhole) {
            try {
                return whole.serialize(topic, headers, key);
            } catch (ClassCastException e) {
                refusesWhole = true;
            }
        }
        return windowed.serialize(topic, headers, (Windowed<Object>) key);
    }
}
