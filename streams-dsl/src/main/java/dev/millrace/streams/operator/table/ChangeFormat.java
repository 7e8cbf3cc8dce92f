package dev.millrace.streams.operator.table;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.rows.binary.BinaryOutput;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.ChangeTopic;
import dev.millrace.streams.state.ChangelogFormat;
import java.util.Arrays;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;

/**
 * Converts the old and the new value of a row to one value, with the bytes of Kafka Streams. The last byte tells which are present. If both are,
 * the new one comes first, after its length as a varint.
 */
final class ChangeFormat {

    private static final byte OLD = 0;
    private static final byte NEW = 1;
    private static final byte BOTH = 2;

    private final ChangelogFormat codec;

    record Change(@Nullable Object value, @Nullable Object before) {}

    ChangeFormat(OperatorSetup setup, ChangeTopic topic) {
        this.codec = setup.format(topic.name(), null, topic.valueSerde());
    }

    /** Returns null if neither value is present. */
    byte @Nullable [] write(@Nullable Object value, @Nullable Object before) {
        byte[] added = value == null ? null : codec.valueBytes(value);
        if (added != null && before != null) {
            added = added.clone(); // The serializer may use its array again.
        }
        byte[] removed = before == null ? null : codec.valueBytes(before);
        if (added == null) {
            return removed == null ? null : tagged(removed, OLD);
        }
        if (removed == null) {
            return tagged(added, NEW);
        }
        var both = new BinaryOutput(added.length + removed.length + Long.BYTES);
        both.writeBytes(added);
        both.writeFixed(removed);
        both.writeByte(BOTH);
        return both.toBytes();
    }

    Change read(byte[] bytes) {
        int end = bytes.length - 1;
        return switch (bytes[end]) {
            case OLD -> new Change(null, value(bytes, 0, end));
            case NEW -> new Change(value(bytes, 0, end), null);
            case BOTH -> readBoth(bytes, end);
            default -> throw new SerializationException("The change of a row has the unknown format " + bytes[end]);
        };
    }

    private Change readBoth(byte[] bytes, int end) {
        try {
            var in = new BinaryInput(bytes, 0);
            int length = in.readLength();
            int start = in.skip(length);
            return new Change(value(bytes, start, start + length), value(bytes, start + length, end));
        } catch (ValueException e) {
            throw new SerializationException("The change of a row " + e.reason());
        }
    }

    private Object value(byte[] bytes, int from, int to) {
        return codec.readValue(Arrays.copyOfRange(bytes, from, to));
    }

    private static byte[] tagged(byte[] value, byte tag) {
        byte[] bytes = Arrays.copyOf(value, value.length + 1);
        bytes[value.length] = tag;
        return bytes;
    }
}
