package dev.millrace.connect.json;

import com.fasterxml.jackson.core.io.NumberOutput;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;

/** Collects JSON text in UTF-8, with Jackson's choice of escapes. Not thread-safe. */
final class JsonOutput {

    /** The characters that have a short escape, and the letters that stand for them. */
    static final String ESCAPED = "\"\\\b\f\n\r\t";

    static final String ESCAPES = "\"\\bfnrt";

    private static final int LONG_BYTES_MAX = 20;
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private byte[] bytes = new byte[64];
    private int size;

    /** Returns a name as it stands before its value. */
    static byte[] label(String name) {
        var json = new JsonOutput();
        json.string(name);
        json.symbol(':');
        return json.take(new byte[0]);
    }

    void symbol(char symbol) {
        reserve(1);
        bytes[size++] = (byte) symbol;
    }

    /** Ends an array or object, in place of the comma after its last value. */
    void close(char bracket) {
        size -= bytes[size - 1] == ',' ? 1 : 0;
        symbol(bracket);
    }

    void raw(byte[] text) {
        reserve(text.length);
        System.arraycopy(text, 0, bytes, size, text.length);
        size += text.length;
    }

    void raw(String ascii) {
        reserve(ascii.length());
        for (int i = 0; i < ascii.length(); i++) {
            bytes[size++] = (byte) ascii.charAt(i);
        }
    }

    void integer(long value) {
        reserve(LONG_BYTES_MAX);
        size = NumberOutput.outputLong(value, bytes, size);
    }

    void base64(byte[] value) {
        symbol('"');
        raw(Base64.getEncoder().encode(value));
        symbol('"');
    }

    void string(String text) {
        int length = text.length();
        symbol('"');
        reserve(length);
        byte[] target = bytes;
        int start = size;
        int i = 0;
        for (; i < length; i++) {
            char unit = text.charAt(i);
            if (unit < ' ' || unit >= 0x80 || unit == '"' || unit == '\\') {
                break;
            }
            target[start + i] = (byte) unit;
        }
        size = start + i;
        for (; i < length; i++) {
            encode(text.charAt(i));
        }
        symbol('"');
    }

    private void encode(char unit) {
        reserve(3);
        if (unit < ' ' || unit == '"' || unit == '\\' || Character.isSurrogate(unit)) {
            escape(unit);
        } else if (unit < 0x80) {
            bytes[size++] = (byte) unit;
        } else if (unit < 0x800) {
            bytes[size++] = (byte) (0xC0 | (unit >> 6));
            bytes[size++] = (byte) (0x80 | (unit & 0x3F));
        } else {
            bytes[size++] = (byte) (0xE0 | (unit >> 12));
            bytes[size++] = (byte) (0x80 | ((unit >> 6) & 0x3F));
            bytes[size++] = (byte) (0x80 | (unit & 0x3F));
        }
    }

    private void escape(char unit) {
        int index = ESCAPED.indexOf(unit);
        symbol('\\');
        if (index >= 0) {
            symbol(ESCAPES.charAt(index));
        } else {
            symbol('u');
            raw(HEX.toHexDigits(unit));
        }
    }

    private void reserve(int more) {
        if (more > bytes.length - size) {
            bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(size, more), size * 2));
        }
    }

    int capacity() {
        return bytes.length;
    }

    /** Returns a new array with a prefix and the text, and empties this output. */
    byte[] take(byte[] prefix) {
        byte[] whole = Arrays.copyOf(prefix, Math.addExact(prefix.length, size));
        System.arraycopy(bytes, 0, whole, prefix.length, size);
        size = 0;
        return whole;
    }
}
