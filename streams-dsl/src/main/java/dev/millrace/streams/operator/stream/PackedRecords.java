package dev.millrace.streams.operator.stream;

import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.StreamStep;
import dev.millrace.streams.state.ChangelogFormat;
import java.nio.ByteBuffer;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Converts a key and a value to one array. Each has its length before it, or -1 for null. */
final class PackedRecords {

    private static final int NULL = -1;

    private final ChangelogFormat format;

    PackedRecords(OperatorSetup setup, StreamStep.Packing packing) {
        this.format = setup.format(packing.topic(), packing.keySerde(), packing.valueSerde());
    }

    byte[] pack(@Nullable Object key, @Nullable Object value) {
        byte[] keyBytes = key == null ? null : format.keyBytes(key).clone();
        byte[] valueBytes = value == null ? null : format.valueBytes(value);
        ByteBuffer out = ByteBuffer.allocate(sizeOf(keyBytes) + sizeOf(valueBytes));
        write(keyBytes, out);
        write(valueBytes, out);
        return out.array();
    }

    @SuppressWarnings("NullAway") // The key and value of a record may be null.
    KeyValue<Object, Object> unpack(byte[] packed) {
        ByteBuffer in = ByteBuffer.wrap(packed);
        byte[] key = Utils.getNullableSizePrefixedArray(in);
        byte[] value = Utils.getNullableSizePrefixedArray(in);
        return new KeyValue<>(key == null ? null : format.readKey(key), value == null ? null : format.readValue(value));
    }

    private static int sizeOf(byte @Nullable [] bytes) {
        return Integer.BYTES + (bytes == null ? 0 : bytes.length);
    }

    private static void write(byte @Nullable [] bytes, ByteBuffer out) {
        if (bytes == null) {
            out.putInt(NULL);
        } else {
            out.putInt(bytes.length).put(bytes);
        }
    }
}
