package dev.millrace.rows.binary;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.value.Unicode;
import java.math.BigDecimal;
import java.util.Arrays;

/**
 * Collects the values of one record after another in one buffer. Avro's own encoder copies each text twice, and writes a
 * question mark for half a surrogate pair. One thread at a time.
 */
public final class BinaryOutput {

    private static final int INITIAL_BYTES = 256;
    private static final int RETAINED_BYTES_MAX = 1 << 20;
    private static final int VARINT_BYTES_MAX = 10;
    private static final int LONG_DIGITS = 18;

    private byte[] bytes;
    private int size;

    public BinaryOutput() {
        this(INITIAL_BYTES);
    }

    public BinaryOutput(int capacity) {
        bytes = new byte[capacity];
    }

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

    /** Returns the record, without a copy if it fills the buffer. Nothing may be written afterwards. */
    public byte[] toBytes() {
        return size == bytes.length ? bytes : Arrays.copyOf(bytes, size);
    }

    public int size() {
        return size;
    }

    /** Returns the buffer, which is valid up to {@link #size} until the next write. */
    public byte[] array() {
        return bytes;
    }

    public void writeByte(int value) {
        reserve(1);
        bytes[size++] = (byte) value;
    }

    public void writeBoolean(boolean value) {
        writeByte(value ? 1 : 0);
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
        writeLittleEndian(Float.floatToRawIntBits(value), Float.BYTES);
    }

    public void writeDouble(double value) {
        writeLittleEndian(Double.doubleToRawLongBits(value), Double.BYTES);
    }

    /** Writes the lowest bytes of a number. */
    public void writeLittleEndian(long value, int length) {
        reserve(length);
        for (int i = 0; i < length; i++) {
            bytes[size + i] = (byte) (value >>> (8 * i));
        }
        size += length;
    }

    public void writeFixed(byte[] value) {
        writeFixed(value, 0, value.length);
    }

    public void writeFixed(byte[] source, int start, int length) {
        reserve(length);
        System.arraycopy(source, start, bytes, size, length);
        size += length;
    }

    public void writeBytes(byte[] value) {
        writeLong(value.length);
        writeFixed(value);
    }

    public void writeString(String text) throws ValueException {
        int start = size;
        int length = text.length();
        if (Unicode.isWorthCopying(text)) {
            writeBytes(Unicode.require(text).getBytes(UTF_8));
            return;
        }
        writeLong(length);
        reserve(length);
        byte[] target = bytes;
        int offset = size;
        for (int i = 0; i < length; i++) {
            char next = text.charAt(i);
            if (next >= 0x80) {
                size = start;
                writeBytes(Unicode.require(text).getBytes(UTF_8));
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
        writeDecimal(decimal.scaleByPowerOfTen(decimal.scale()).longValue());
    }

    public void writeDecimal(long unscaled) {
        int length = (Long.SIZE - Long.numberOfLeadingZeros(unscaled < 0 ? ~unscaled : unscaled)) / 8 + 1;
        writeLong(length);
        reserve(length);
        for (int shift = 8 * (length - 1); shift >= 0; shift -= 8) {
            bytes[size++] = (byte) (unscaled >> shift);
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
