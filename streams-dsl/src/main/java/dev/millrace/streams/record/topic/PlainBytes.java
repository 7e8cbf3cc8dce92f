package dev.millrace.streams.record.topic;

import dev.millrace.rows.value.Unicode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Reads keys and values that are neither Avro nor JSON: plain text, and the numbers of Kafka's own serializers. */
final class PlainBytes {

    private PlainBytes() {}

    /** Returns the bytes as text, or null if they are not UTF-8 or have control characters other than white space. */
    static @Nullable String text(byte[] bytes) {
        boolean ascii = true;
        for (byte each : bytes) {
            if (each >= 0 && each < ' ' && each != '\t' && each != '\n' && each != '\r') {
                return null;
            }
            ascii &= each >= 0;
        }
        String text = new String(bytes, StandardCharsets.UTF_8);
        return ascii || Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes) ? text : null;
    }

    /** Reads bytes that are not text. */
    static Object binary(byte[] bytes, Class<?> type, boolean isKey) {
        ByteBuffer number = ByteBuffer.wrap(bytes);
        boolean isFloating = type == Double.class || type == Float.class;
        if (type == byte[].class) {
            return bytes;
        } else if (type == String.class && !isKey) {
            return Unicode.isUtf8(bytes) ? new String(bytes, StandardCharsets.UTF_8) : bytes;
        } else if (type == Boolean.class && bytes.length == 1) {
            return (int) bytes[0];
        } else if (bytes.length == Long.BYTES) {
            return isFloating ? (Object) number.getDouble() : (Object) number.getLong();
        } else if (bytes.length == Integer.BYTES) {
            return isFloating ? (Object) number.getFloat() : (Object) number.getInt();
        } else if (bytes.length == Short.BYTES && !isFloating) {
            return (int) number.getShort();
        }
        return bytes;
    }
}
