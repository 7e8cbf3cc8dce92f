package dev.millrace.streams.state.segment;

import dev.millrace.streams.state.table.KeyRange;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a table of windows or sessions. A timed key is a key, a time and a qualifier, as in the changelogs of Kafka Streams. A row's key is the
 * number of a segment of time, then the timed key. That gives Kafka's order of iteration, and lets a segment expire as one range.
 */
public enum SegmentLayout {

    /** The time is a window's start or a record's time. The qualifier is a sequence number, which tells duplicates apart. */
    WINDOWS(Integer.BYTES),

    /** The time is a session's end, and the qualifier its start. */
    SESSIONS(Long.BYTES);

    public static final int PREFIX_BYTES = Long.BYTES;

    private final int suffixBytes;

    SegmentLayout(int qualifierBytes) {
        this.suffixBytes = Long.BYTES + qualifierBytes;
    }

    byte[] timedKey(byte[] key, long timeMs, long qualifier) {
        return putSuffix(ByteBuffer.allocate(key.length + suffixBytes).put(key), timeMs, qualifier);
    }

    /** Completes a key that has room for {@link #suffixBytes}. */
    byte[] putSuffix(ByteBuffer key, long timeMs, long qualifier) {
        key.putLong(timeMs);
        return (this == SESSIONS ? key.putLong(qualifier) : key.putInt((int) qualifier)).array();
    }

    int suffixBytes() {
        return suffixBytes;
    }

    /** Returns the time of a timed key, or of a row's key. */
    public long timeMs(byte[] key) {
        return ByteBuffer.wrap(key).getLong(key.length - suffixBytes);
    }

    /** Returns the qualifier of a timed key, or of a row's key. */
    public long qualifier(byte[] key) {
        ByteBuffer in = ByteBuffer.wrap(key);
        return this == SESSIONS ? in.getLong(key.length - Long.BYTES) : in.getInt(key.length - Integer.BYTES);
    }

    /** Returns the bytes from an offset up to the time. */
    byte[] withoutSuffix(byte[] key, int offset) {
        return Arrays.copyOfRange(key, offset, key.length - suffixBytes);
    }

    public static byte[] rowKey(long segment, byte[] key) {
        return inSegment(segment, key.length).put(key).array();
    }

    /** Begins a row's key, with room for that many further bytes. */
    static ByteBuffer inSegment(long segment, int bytes) {
        return ByteBuffer.allocate(PREFIX_BYTES + bytes).putLong(segment ^ Long.MIN_VALUE);
    }

    static byte[] start(long segment) {
        return inSegment(segment, 0).array();
    }

    /** Returns the rows of a segment between two timed keys, both included. Null is no bound. */
    static KeyRange range(long segment, byte @Nullable [] first, byte @Nullable [] last) {
        return new KeyRange(
                first == null ? start(segment) : rowKey(segment, first),
                last == null
                        ? KeyRange.withPrefix(start(segment)).to()
                        : inSegment(segment, last.length + 1).put(last).array());
    }

    /** Returns whether a row belongs to a query. Keys have no length, so a range of rows may include longer keys and other times. */
    public boolean matches(byte[] row, byte @Nullable [] keyFrom, byte @Nullable [] keyTo, long fromMs, long toMs) {
        long timeMs = timeMs(row);
        return timeMs >= fromMs
                && (this == SESSIONS ? qualifier(row) : timeMs) <= toMs
                && (keyFrom == null || compare(row, keyFrom) >= 0)
                && (keyTo == null || compare(row, keyTo) <= 0);
    }

    private int compare(byte[] row, byte[] key) {
        return Arrays.compareUnsigned(row, PREFIX_BYTES, row.length - suffixBytes, key, 0, key.length);
    }
}
