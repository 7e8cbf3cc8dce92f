package dev.millrace.schemas.converter.binary;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connector.values.ValueException;
import java.math.BigDecimal;
import java.util.Arrays;
import org.apache.avro.io.BinaryData;

/**
 * Collects the values of one record after another in one buffer. Avro's own encoder copies each text twice, and writes a
 * question mark for half a surrogate pair. One thread at a time.
 */
public final class Output {

    private static final int INITIAL_BYTES = 256;
    private static final int RETAINED_BYTES_MAX = 1 << 20;
    private static final int VARINT_BYTES_MAX = 10;
    private static final int LONG_DIGITS = 18;

    private byte[] bytes = new byte[INITIAL_BYTES];
    private int size;

    /** Begins a record, and leaves room for a prefix. */
    public void begin(int prefixBytes) {
        size = prefixBytes;
    }

    /** Returns a copy of the record. */
    public byte[] finish() {
        byte[] record = Arrays.copyOf(bytes, size);
        if (bytes.length > RETAINED_BYTES_MAX) {
            bytes = new byte[INITIAL_BYTES];
        }
        return record;
    }

    public void writeBoolean(boolean value) {
        reserve(1);
        size += BinaryData.encodeBoolean(value, bytes, size);
    }

    /** Writes an int, a long, a length, a count or an index. */
    public void writeLong(long value) {
        reserve(VARINT_BYTES_MAX);
        long zigzag = (value << 1) ^ (value >> 63);
        int end = size;
        for (; (zigzag & ~0x7fL) != 0; zigzag >>>= 7) {
            bytes[end++] = (byte) (zigzag | 0x80);
        }
        bytes[end] = (byte) zigzag;
        size = end + 1;
    }

    public void writeFloat(float value) {
        reserve(Float.BYTES);
        size += BinaryData.encodeFloat(value, bytes, size);
    }

    public void writeDouble(double value) {
        reserve(Double.BYTES);
        size += BinaryData.encodeDouble(value, bytes, size);
    }

    public void writeFixed(byte[] value) {
        reserve(value.length);
        System.arraycopy(value, 0, bytes, size, value.length);
        size += value.length;
    }

    public void writeBytes(byte[] value) {
        writeLong(value.length);
        writeFixed(value);
    }

    public void writeString(String text) throws ValueException {
        int start = size;
        int length = text.length();
        writeLong(length);
        reserve(length);
        byte[] target = bytes;
        int offset = size;
        for (int i = 0; i < length; i++) {
            char next = text.charAt(i);
            if (next >= 0x80) {
                size = start;
                requireUnicode(text);
                writeBytes(text.getBytes(UTF_8));
                return;
            }
            target[offset + i] = (byte) next;
        }
        size += length;
    }

    /** Writes the unscaled digits of a decimal as bytes: two's complement, the highest byte first. */
    public void writeDecimal(BigDecimal decimal) {
        if (decimal.precision() > LONG_DIGITS) {
            writeBytes(decimal.unscaledValue().toByteArray());
            return;
        }
        long unscaled = decimal.scaleByPowerOfTen(decimal.scale()).longValue();
        int length = (Long.SIZE - Long.numberOfLeadingZeros(unscaled < 0 ? ~unscaled : unscaled)) / 8 + 1;
        writeLong(length);
        reserve(length);
        for (int shift = 8 * (length - 1); shift >= 0; shift -= 8) {
            bytes[size++] = (byte) (unscaled >> shift);
        }
    }

    /** Begins an array or a map, as one block. */
    public void beginItems(int count) {
        if (count > 0) {
            writeLong(count);
        }
    }

    public void endItems() {
        writeLong(0);
    }

    /** Throws for text that UTF-8 can't hold. */
    public static void requireUnicode(String text) throws ValueException {
        for (int i = 0; i < text.length(); ) {
            int codePoint = text.codePointAt(i);
            if (codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE) {
                throw new ValueException("has half of a surrogate pair, which UTF-8 can't hold: correct the text");
            }
            i += Character.charCount(codePoint);
        }
    }

    private void reserve(int length) {
        if (length > bytes.length - size) {
            grow(length);
        }
    }

    private void grow(int length) {
        bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(size, length), 2 * bytes.length));
    }
}
