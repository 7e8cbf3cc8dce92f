package dev.millrace.streams.operator.foreignkey;

import dev.millrace.streams.operator.Message;
import java.nio.ByteBuffer;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * A right row's message to a left row, whose key is the record's key.
 *
 * @param version that of the request, if this is an answer
 * @param foreignKey null if the left row has none, or was deleted
 * @param value null if the right row is absent
 */
record Response(
        int replyTo,
        Reply reply,
        int version,
        @Nullable Bytes foreignKey,
        @Nullable Bytes value) implements Message {

    private static final int HEADER_BYTES = 1 + 3 * Integer.BYTES;
    private static final int ABSENT = -1;

    static Response of(byte[] bytes, int partition) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return new Response(partition, Reply.of(buffer.get()), buffer.getInt(), getSized(buffer), getSized(buffer));
    }

    @Override
    public Integer partition() {
        return replyTo;
    }

    @Override
    public byte[] toBytes() {
        ByteBuffer buffer = ByteBuffer.allocate(HEADER_BYTES + length(foreignKey) + length(value));
        buffer.put(reply.code).putInt(version);
        putSized(buffer, foreignKey);
        putSized(buffer, value);
        return buffer.array();
    }

    private static int length(@Nullable Bytes bytes) {
        return bytes == null ? 0 : bytes.get().length;
    }

    private static void putSized(ByteBuffer buffer, @Nullable Bytes bytes) {
        if (bytes == null) {
            buffer.putInt(ABSENT);
        } else {
            buffer.putInt(bytes.get().length).put(bytes.get());
        }
    }

    private static @Nullable Bytes getSized(ByteBuffer buffer) {
        int length = buffer.getInt();
        if (length == ABSENT) {
            return null;
        }
        var bytes = new byte[length];
        buffer.get(bytes);
        return Bytes.wrap(bytes);
    }
}
