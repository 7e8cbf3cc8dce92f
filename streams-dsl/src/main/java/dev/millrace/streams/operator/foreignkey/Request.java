package dev.millrace.streams.operator.foreignkey;

import dev.millrace.streams.operator.Message;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.kafka.common.utils.Bytes;

/**
 * A left row's message to the task of a right row. The record's key is the foreign key; without one, the request only causes a response.
 *
 * @param subscribes false to end the subscription
 * @param replyTo the partition of the left row
 * @param version tells apart the recent values of the row; see {@link RecentVersions}
 */
record Request(boolean subscribes, Reply reply, int replyTo, int version, Bytes rowKey) implements Message {

    private static final int HEADER_BYTES = 2 + 2 * Integer.BYTES;

    /** Returns the right task's request to itself, to send the right row to the subscribers from this one on. */
    static Request forUpdatesFrom(Bytes rowKey) {
        return new Request(false, Reply.UPDATE, 0, 0, rowKey);
    }

    static Request of(byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        Bytes rowKey = Bytes.wrap(Arrays.copyOfRange(bytes, HEADER_BYTES, bytes.length));
        return new Request(buffer.get() != 0, Reply.of(buffer.get()), buffer.getInt(), buffer.getInt(), rowKey);
    }

    @Override
    public byte[] toBytes() {
        return ByteBuffer.allocate(HEADER_BYTES + rowKey.get().length)
                .put((byte) (subscribes ? 1 : 0))
                .put(reply.code)
                .putInt(replyTo)
                .putInt(version)
                .put(rowKey.get())
                .array();
    }
}
