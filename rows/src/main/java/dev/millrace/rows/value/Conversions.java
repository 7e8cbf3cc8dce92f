package dev.millrace.rows.value;

import dev.millrace.rows.ValueException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts to the types that are neither {@linkplain Numbers numbers} nor {@linkplain Times times}, or throws. Each
 * conversion reads the text that sinks write.
 */
public final class Conversions {

    private Conversions() {}

    /** Takes a boolean, the numbers 0 and 1, and the words that PostgreSQL takes. */
    public static boolean toBoolean(Object value) throws ValueException {
        if (value instanceof Boolean truth) {
            return truth;
        }
        if (value instanceof Number) {
            BigDecimal number = Numbers.toDecimal(value);
            if (number.signum() == 0 || number.compareTo(BigDecimal.ONE) == 0) {
                return number.signum() != 0;
            }
            throw new ValueException("is a number other than 0 and 1, which a boolean can't hold");
        }
        return switch (value instanceof String text ? text.strip().toLowerCase(Locale.ROOT) : "") {
            case "true", "t", "yes", "y", "on", "1" -> true;
            case "false", "f", "no", "n", "off", "0" -> false;
            default -> throw new ValueException("is neither true nor false");
        };
    }

    /** Takes bytes, Base64 with its padding, or hexadecimal digits after {@code \x}, as PostgreSQL writes them. */
    public static byte[] toBytes(Object value) throws ValueException {
        if (value instanceof byte[] bytes) {
            return bytes;
        }
        if (value instanceof ByteBuffer buffer) {
            byte[] bytes = new byte[buffer.remaining()];
            buffer.duplicate().get(bytes);
            return bytes;
        }
        byte[] decoded = value instanceof String text ? decode(text) : null;
        if (decoded == null) {
            throw new ValueException("is neither bytes nor their text in Base64");
        }
        return decoded;
    }

    /** Takes a list, or a JSON array. */
    public static List<?> toList(Object value) throws ValueException {
        if ((value instanceof String text ? JsonReader.read(text) : value) instanceof List<?> list) {
            return list;
        }
        throw new ValueException("is no list");
    }

    /** Takes a map, or a JSON object. */
    public static Map<?, ?> toMap(Object value) throws ValueException {
        if ((value instanceof String text ? JsonReader.read(text) : value) instanceof Map<?, ?> map) {
            return map;
        }
        throw new ValueException("has no fields");
    }

    private static byte @Nullable [] decode(String text) {
        try {
            if (text.startsWith("\\x")) {
                return HexFormat.of().parseHex(text, 2, text.length());
            }
            byte[] bytes = Base64.getDecoder().decode(text);
            // The decoder also takes text that no encoder writes, such as most short words.
            return Base64.getEncoder().encodeToString(bytes).equals(text) ? bytes : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
