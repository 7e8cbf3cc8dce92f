package dev.millrace.streams.plan;

import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.serde.WindowedSerde;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;

/**
 * Stands for the serde of an aggregate's windowed keys, when the key inside has the default serde. The task replaces it.
 *
 * @param sizeMs the size of all windows, or {@link #ANY_SIZE}
 */
public record WindowedKeys<K>(long sizeMs) implements Serde<Windowed<K>> {

    /** Marks windows whose end has to be written too. */
    public static final long ANY_SIZE = -1;

    /** Returns the serde that appends the window to a key's bytes. */
    public <T> Serde<Windowed<T>> around(Serde<T> keys) {
        return sizeMs == ANY_SIZE ? WindowedSerde.withEnd(keys) : new WindowedSerde<>(keys, sizeMs);
    }

    @Override
    public Serializer<Windowed<K>> serializer() {
        throw new IllegalStateException("The task has not replaced " + this);
    }

    @Override
    public Deserializer<Windowed<K>> deserializer() {
        throw new IllegalStateException("The task has not replaced " + this);
    }
}
