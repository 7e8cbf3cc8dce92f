package dev.millrace.streams.state;

import dev.millrace.streams.errors.RecordFailedException;
import dev.millrace.streams.plan.SerdeUse;
import dev.millrace.streams.record.UnfitValueException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Converts entries to changelog records, byte for byte as Kafka Streams' timestamped stores do: the value, with the entry's
 * event time as the record's timestamp. A windowed key is followed by the window's start (eight bytes) and a sequence
 * number (four bytes, 0).
 *
 * <p>Some serdes, such as that of byte arrays, return the array itself. So callers copy the returned bytes before they keep
 * them, and this class copies stored bytes before it deserializes them.
 */
public final class ChangelogFormat {

    private static final int WINDOW_BYTES = Long.BYTES + Integer.BYTES;

    private final SerdeUse.Pair serdes;
    private final Serializer<Object> keySerializer;
    private final Deserializer<Object> keyDeserializer;
    private final Serializer<Object> valueSerializer;
    private final Deserializer<Object> valueDeserializer;
    private final String topic;
    private final boolean windowed;

    @SuppressWarnings("unchecked")
    public ChangelogFormat(SerdeUse.Pair serdes, String topic, boolean windowed) {
        this.serdes = serdes;
        keySerializer = (Serializer<Object>) serdes.key().serde().serializer();
        keyDeserializer = (Deserializer<Object>) serdes.key().serde().deserializer();
        valueSerializer = (Serializer<Object>) serdes.value().serde().serializer();
        valueDeserializer = (Deserializer<Object>) serdes.value().serde().deserializer();
        this.topic = topic;
        this.windowed = windowed;
    }

    /** Returns the key of a changelog record. */
    byte[] recordKey(StateEntry entry) {
        return recordKey(keyOf(entry), entry.windowStartMs);
    }

    byte[] keyOf(StateEntry entry) {
        return entry.identity instanceof KeyIdentity.Bytes known ? known.bytes() : keyBytes(entry.identity);
    }

    byte[] recordKey(byte[] key, long windowStartMs) {
        if (!windowed) {
            return key;
        }
        return ByteBuffer.allocate(key.length + WINDOW_BYTES)
                .put(key)
                .putLong(windowStartMs)
                .putInt(0)
                .array();
    }

    Object readRecordKey(byte[] key) {
        return readKey(withoutWindow(key));
    }

    byte[] withoutWindow(byte[] recordKey) {
        return windowed ? Arrays.copyOf(recordKey, recordKey.length - WINDOW_BYTES) : recordKey;
    }

    long readWindowStart(byte[] key) {
        return windowed ? ByteBuffer.wrap(key).getLong(key.length - WINDOW_BYTES) : StateEntry.NO_WINDOW;
    }

    public byte[] keyBytes(Object key) {
        try {
            return keySerializer.serialize(topic, key);
        } catch (RuntimeException e) {
            throw failed(serdes.key().cannotWrite(key), serdes.key(), e);
        }
    }

    public Object readKey(byte[] key) {
        try {
            return keyDeserializer.deserialize(topic, key.clone());
        } catch (RuntimeException e) {
            throw failed(serdes.key().cannotRead(key), serdes.key(), e);
        }
    }

    /** Returns null if the serde has no bytes for this value. */
    public byte @Nullable [] valueBytes(Object value) {
        try {
            return valueSerializer.serialize(topic, value);
        } catch (RuntimeException e) {
            throw failed(serdes.value().cannotWrite(value), serdes.value(), e);
        }
    }

    public Object readValue(byte[] value) {
        try {
            return valueDeserializer.deserialize(topic, value.clone());
        } catch (RuntimeException e) {
            throw failed(serdes.value().cannotRead(value), serdes.value(), e);
        }
    }

    /** Always fails the task: a serde that doesn't fit refuses all records, so dropping one would not help. */
    private static RecordFailedException failed(String message, SerdeUse serde, RuntimeException cause) {
        return cause instanceof RecordFailedException refusal
                ? refusal
                : new RecordFailedException(
                        cause instanceof UnfitValueException
                                ? message + ": " + cause.getMessage() + "."
                                : message + " (" + cause.getMessage() + "). To mend it, " + serde.remedy() + ".",
                        cause);
    }
}
