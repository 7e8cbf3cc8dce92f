package dev.millrace.streams.operator.rank;

import java.nio.ByteBuffer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * A record of the repartition topic. Its key is the group.
 *
 * @param value null if the row has left the group
 * @param closeTimeMs the sender has sent the last change of each row whose window ends at or before this time
 */
record RowChange(RowId id, byte @Nullable [] value, long closeTimeMs) {

    private static final byte DELETE = 0;
    private static final byte PUT = 1;

    static RowChange decode(Bytes group, byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        boolean deletes = in.get() == DELETE;
        long closeTimeMs = in.getLong();
        return new RowChange(RowId.read(group, in), deletes ? null : Utils.toArray(in), closeTimeMs);
    }

    byte[] encode() {
        ByteBuffer out =
                ByteBuffer.allocate(1 + Long.BYTES + id.lengthWithoutGroup() + (value == null ? 0 : value.length));
        id.writeWithoutGroup(out.put(value == null ? DELETE : PUT).putLong(closeTimeMs));
        return (value == null ? out : out.put(value)).array();
    }
}
