package dev.millrace.streams.state;

import static java.util.Objects.requireNonNull;

import java.nio.ByteBuffer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Reads and writes bytes that have their length before them, or -1 for null. */
public final class SizedBytes {

    private static final int NULL_LENGTH = -1;

    private SizedBytes() {}

    public static byte @Nullable [] readNullable(ByteBuffer in) {
        return Utils.getNullableSizePrefixedArray(in);
    }

    public static Bytes read(ByteBuffer in) {
        return Bytes.wrap(requireNonNull(readNullable(in)));
    }

    public static ByteBuffer write(byte @Nullable [] bytes, ByteBuffer out) {
        return bytes == null
                ? out.putInt(NULL_LENGTH)
                : out.putInt(bytes.length).put(bytes);
    }

    public static ByteBuffer write(@Nullable Bytes bytes, ByteBuffer out) {
        return write(bytes == null ? null : bytes.get(), out);
    }

    public static int length(byte @Nullable [] bytes) {
        return Integer.BYTES + (bytes == null ? 0 : bytes.length);
    }

    public static int length(@Nullable Bytes bytes) {
        return length(bytes == null ? null : bytes.get());
    }

    /** Returns two arrays as one. */
    public static byte[] pair(byte @Nullable [] first, byte @Nullable [] second) {
        return write(second, write(first, ByteBuffer.allocate(length(first) + length(second))))
                .array();
    }
}
