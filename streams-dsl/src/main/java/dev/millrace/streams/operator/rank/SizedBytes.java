package dev.millrace.streams.operator.rank;

import java.nio.ByteBuffer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.common.utils.Utils;

/** Reads and writes bytes that have their length before them. */
final class SizedBytes {

    private SizedBytes() {}

    static Bytes read(ByteBuffer in) {
        return Bytes.wrap(Utils.getNullableArray(in, in.getInt()));
    }

    static ByteBuffer write(Bytes bytes, ByteBuffer out) {
        return out.putInt(bytes.get().length).put(bytes.get());
    }

    static int length(Bytes bytes) {
        return Integer.BYTES + bytes.get().length;
    }
}
