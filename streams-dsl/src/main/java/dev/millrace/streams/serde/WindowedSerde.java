package dev.millrace.streams.serde;

import dev.millrace.streams.kstream.Window;
import dev.millrace.streams.kstream.Windowed;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes a key with its time window: the key's bytes, then the window's start as eight bytes, big-endian. The
 * bytes equal Kafka Streams' time-windowed serde. The size of the window is not stored, so the reader has to know it.
 * For windows of different sizes, use {@link #withEnd}.
 */
public final class WindowedSerde<K> implements Serde<Windowed<K>> {

    private static final long END_IS_STORED = -1;

    private final Serde<K> keySerde;
    private final long windowSizeMs;
    private final int windowBytes;

    public WindowedSerde(Serde<K> keySerde, long windowSizeMs) {
        this.keySerde = keySerde;
        this.windowSizeMs = windowSizeMs;
        this.windowBytes = windowSizeMs == END_IS_STORED ? 2 * Long.BYTES : Long.BYTES;
    }

    /** Returns a serde for sessions and calendar windows: the key's bytes, the end, the start. They equal Kafka Streams' session-windowed serde. */
    public static <K> WindowedSerde<K> withEnd(Serde<K> keySerde) {
        return new WindowedSerde<>(keySerde, END_IS_STORED);
    }

    @Override
    public Serializer<Windowed<K>> serializer() {
        Serializer<K> keys = keySerde.serializer();
        return (topic, windowed) -> write(keys, topic, windowed);
    }

    @Override
    public Deserializer<Windowed<K>> deserializer() {
        Deserializer<K> keys = keySerde.deserializer();
        return (topic, bytes) -> read(keys, topic, bytes);
    }

    @SuppressWarnings("NullAway") // Serializers accept and return null, which kafka-clients does not annotate.
    private byte[] write(Serializer<K> keys, String topic, @Nullable Windowed<K> windowed) {
        if (windowed == null) {
            return null;
        }
        byte[] key = keys.serialize(topic, windowed.key());
        ByteBuffer out = ByteBuffer.allocate(key.length + windowBytes).put(key);
        if (windowSizeMs == END_IS_STORED) {
            out.putLong(windowed.window().end());
        }
        return out.putLong(windowed.window().start()).array();
    }

    @SuppressWarnings("NullAway") // As above.
    private Windowed<K> read(Deserializer<K> keys, String topic, byte @Nullable [] bytes) {
        if (bytes == null) {
            return null;
        }
        int keyLength = bytes.length - windowBytes;
        if (keyLength < 0) {
            throw new SerializationException(
                    "A windowed key has at least " + windowBytes + " bytes, this one has " + bytes.length + ".");
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        long start = in.getLong(bytes.length - Long.BYTES);
        long end = windowSizeMs == END_IS_STORED
                ? in.getLong(keyLength)
                : Math.min(start, Long.MAX_VALUE - windowSizeMs) + windowSizeMs;
        K key = keys.deserialize(topic, Arrays.copyOf(bytes, keyLength));
        return new Windowed<>(key, new Window(start, end));
    }
}
