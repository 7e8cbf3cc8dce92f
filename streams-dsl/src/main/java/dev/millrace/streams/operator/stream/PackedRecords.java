package dev.millrace.streams.operator.stream;

import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.StreamStep;
import dev.millrace.streams.state.ChangelogFormat;
import dev.millrace.streams.state.SizedBytes;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Converts a key and a value to one array. Each has its length before it, or -1 for null. */
final class PackedRecords {

    private final ChangelogFormat format;

    PackedRecords(OperatorSetup setup, StreamStep.Packing packing) {
        this.format = setup.format(packing.topic(), packing.keySerde(), packing.valueSerde());
    }

    byte[] pack(@Nullable Object key, @Nullable Object value) {
        byte[] keyBytes = key == null ? null : format.keyBytes(key).clone();
        byte[] valueBytes = value == null ? null : format.valueBytes(value);
        return SizedBytes.pair(keyBytes, valueBytes);
    }

    @SuppressWarnings("NullAway") // The key and value of a record may be null.
    KeyValue<Object, Object> unpack(byte[] packed) {
        ByteBuffer in = ByteBuffer.wrap(packed);
        byte[] key = SizedBytes.readNullable(in);
        byte[] value = SizedBytes.readNullable(in);
        return new KeyValue<>(key == null ? null : format.readKey(key), value == null ? null : format.readValue(value));
    }
}
