package dev.millrace.streams.state.segment;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A row of a {@link SegmentedStore}, which also reads its key and value. The arrays must not be changed.
 *
 * @param key the serialized key
 * @param qualifier a sequence number, or a session's start
 * @param content the event time of the value, then its bytes
 */
public record TimedRow(byte[] key, long timeMs, long qualifier, byte[] content) {

    /** Returns the content of a row with a serialized value. */
    public static byte[] content(long timestampMs, byte[] value) {
        return ByteBuffer.allocate(Long.BYTES + value.length)
                .putLong(timestampMs)
                .put(value)
                .array();
    }

    /** Returns the event time of the value. */
    public long timestampMs() {
        return ByteBuffer.wrap(content).getLong();
    }

    /** Returns a copy of the serialized value. */
    public byte[] valueBytes() {
        return Arrays.copyOfRange(content, Long.BYTES, content.length);
    }
}
