package dev.millrace.streams.state.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.kafka.common.Uuid;

/**
 * Describes the rows of a stored table. It is written atomically with them.
 *
 * @param layout names the format of keys and values
 * @param topicId the changelog's id, which differs when the topic is created again
 * @param offset the first offset of the changelog that the rows don't include; without a changelog, the sum of the task's input offsets. -1 after a {@link ByteTable#spill}
 * @param timeMs the wall-clock time of the write
 * @param attributes the store's state besides its rows, such as its stream time
 */
public record Checkpoint(String layout, Uuid topicId, long offset, long timeMs, byte[] attributes) {

    /** Returns whether the rows may include uncommitted changes, so that no changelog continues them. */
    public boolean isSpill() {
        return offset < 0;
    }

    public Checkpoint at(long otherOffset) {
        return new Checkpoint(layout, topicId, otherOffset, timeMs, attributes);
    }

    public byte[] toBytes() {
        byte[] name = layout.getBytes(UTF_8);
        return ByteBuffer.allocate(Integer.BYTES + name.length + 4 * Long.BYTES + attributes.length)
                .putInt(name.length)
                .put(name)
                .putLong(topicId.getMostSignificantBits())
                .putLong(topicId.getLeastSignificantBits())
                .putLong(offset)
                .putLong(timeMs)
                .put(attributes)
                .array();
    }

    public static Checkpoint fromBytes(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        byte[] name = new byte[in.getInt()];
        in.get(name);
        return new Checkpoint(
                new String(name, UTF_8),
                new Uuid(in.getLong(), in.getLong()),
                in.getLong(),
                in.getLong(),
                Arrays.copyOfRange(bytes, in.position(), bytes.length));
    }
}
