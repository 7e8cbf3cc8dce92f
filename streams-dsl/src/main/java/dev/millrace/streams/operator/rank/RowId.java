package dev.millrace.streams.operator.rank;

import dev.millrace.streams.state.SizedBytes;
import java.nio.ByteBuffer;
import org.apache.kafka.common.utils.Bytes;

/**
 * Identifies a row of the ranked table in a group.
 *
 * @param partition that of the task which has the row; 0 if the row has no window
 * @param endMs the end of the row's window, or {@link #NO_END}
 */
record RowId(Bytes group, int partition, long endMs, Bytes key) implements Comparable<RowId> {

    static final long NO_END = Long.MAX_VALUE;

    /** Reads the bytes of {@link #write}. */
    static RowId read(ByteBuffer in) {
        return read(SizedBytes.read(in), in);
    }

    /** Reads the bytes of {@link #writeWithoutGroup}. */
    static RowId read(Bytes group, ByteBuffer in) {
        return new RowId(group, in.getInt(), in.getLong(), SizedBytes.read(in));
    }

    ByteBuffer write(ByteBuffer out) {
        return writeWithoutGroup(SizedBytes.write(group, out));
    }

    /** Writes bytes that sort by partition and end of window. */
    ByteBuffer writeWithoutGroup(ByteBuffer out) {
        return SizedBytes.write(key, out.putInt(partition).putLong(endMs));
    }

    /** Orders the rows of one group. */
    @Override
    public int compareTo(RowId other) {
        int order = key.compareTo(other.key);
        if (order == 0) {
            order = Long.compare(endMs, other.endMs);
        }
        return order != 0 ? order : Integer.compare(partition, other.partition);
    }

    int length() {
        return SizedBytes.length(group) + lengthWithoutGroup();
    }

    int lengthWithoutGroup() {
        return Integer.BYTES + Long.BYTES + SizedBytes.length(key);
    }
}
