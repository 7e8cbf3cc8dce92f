package dev.millrace.streams.operator.foreignkey;

import dev.millrace.streams.operator.Message;
import dev.millrace.streams.state.SizedBytes;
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

    private static final int HEADER_BYTES = 1 + Integer.BYTES;

    static Response of(byte[] bytes, int partition) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return new Response(
                partition,
                Reply.of(buffer.get()),
                buffer.getInt(),
                Bytes.wrap(SizedBytes.readNullable(buffer)),
                Bytes.wrap(SizedBytes.readNullable(buffer)));
    }

    @Override
    public Integer partition() {
        return replyTo;
    }

    @Override
    public byte[] toBytes() {
        ByteBuffer buffer =
                ByteBuffer.allocate(HEADER_BYTES + SizedBytes.length(foreignKey) + SizedBytes.length(value));
        buffer.put(reply.code).putInt(version);
        SizedBytes.write(foreignKey, buffer);
        SizedBytes.write(value, buffer);
        return buffer.array();
    }
}
