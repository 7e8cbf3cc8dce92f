package dev.millrace.operations.records.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.Unicode;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Converts text, hex and the numbers of Kafka's serializers, both ways. Stateless. */
final class Scalars {

    private Scalars() {}

    /** Returns a string, a number, or for hex the bytes. */
    static Object read(Format format, byte[] bytes) throws ValueException {
        if (format.isNumber() && bytes.length != format.width()) {
            throw new ValueException("has " + bytes.length + " bytes, and " + format + " has " + format.width());
        }
        if (format == Format.TEXT && !Unicode.isUtf8(bytes)) {
            throw new ValueException("is not UTF-8");
        }
        return switch (format) {
            case TEXT -> new String(bytes, UTF_8);
            case INT16 -> Short.valueOf(ByteBuffer.wrap(bytes).getShort());
            case INT32 -> Integer.valueOf(ByteBuffer.wrap(bytes).getInt());
            case INT64 -> Long.valueOf(ByteBuffer.wrap(bytes).getLong());
            case FLOAT32 -> Float.valueOf(ByteBuffer.wrap(bytes).getFloat());
            case FLOAT64 -> Double.valueOf(ByteBuffer.wrap(bytes).getDouble());
            default -> bytes;
        };
    }

    static String text(@Nullable Object value) {
        return value instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : String.valueOf(value);
    }

    static byte[] write(Format format, String text) throws ValueException {
        ByteBuffer number = ByteBuffer.allocate(format.width());
        return switch (format) {
            case INT16 -> number.putShort(Numbers.toInt16(text)).array();
            case INT32 -> number.putInt(Numbers.toInt32(text)).array();
            case INT64 -> number.putLong(Numbers.toInt64(text)).array();
            case FLOAT32 -> number.putFloat(Numbers.toFloat32(text)).array();
            case FLOAT64 -> number.putDouble(Numbers.toFloat64(text)).array();
            case HEX -> hex(text);
            default -> utf8(text);
        };
    }

    static byte[] utf8(String text) throws ValueException {
        return Unicode.require(text).getBytes(UTF_8);
    }

    private static byte[] hex(String text) throws ValueException {
        try {
            return HexFormat.of().parseHex(text.replaceAll("\\s", ""));
        } catch (IllegalArgumentException e) {
            throw new ValueException("is not made of pairs of hexadecimal digits");
        }
    }
}
