package dev.millrace.connector.elasticsearch.sink.document;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Estimates the memory of a record. Text and bytes count twice, since a worker keeps the bytes that it has read too. */
public final class Footprint {

    private static final int RECORD_BYTES = 300;
    private static final int VALUE_BYTES = 48;

    private Footprint() {}

    public static long bytes(SinkRecord record) {
        long bytes = RECORD_BYTES + bytes(record.key()) + bytes(record.value());
        for (Header header : record.headers()) {
            bytes += bytes(header.key()) + bytes(header.value());
        }
        return bytes;
    }

    private static long bytes(@Nullable Object value) {
        long bytes = VALUE_BYTES;
        if (value instanceof String text) {
            bytes += 2L * text.length();
        } else if (value instanceof byte[] array) {
            bytes += 2L * array.length;
        } else if (value instanceof ByteBuffer buffer) {
            bytes += 2L * buffer.remaining();
        } else if (value instanceof Struct struct) {
            for (Field field : struct.schema().fields()) {
                bytes += bytes(field.name()) + bytes(struct.get(field));
            }
        } else if (value instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                bytes += bytes(entry.getKey()) + bytes(entry.getValue());
            }
        } else if (value instanceof Collection<?> list) {
            for (Object element : list) {
                bytes += bytes(element);
            }
        }
        return bytes;
    }
}
