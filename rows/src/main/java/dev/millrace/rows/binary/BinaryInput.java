package dev.millrace.rows.binary;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.rows.ValueException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;

/**
 * Reads the values of one record. Avro's own decoder allocates any length that a record claims, and reads damaged text and
 * booleans as other values. This one checks each length and count against the record's size. One thread only.
 */
public final class BinaryInput {

    /** The most levels of a recursive value, unless a reader states others. */
    public static final int DEPTH_MAX = 200;

    /** Nulls and empty records take no bytes, so the size of a record does not bound their number. */
    private static final int EMPTY_ITEMS_MAX = 100_000;

    /** More than any database holds. Counting the digits of a megabyte takes seconds. */
    private static final int DECIMAL_BYTES_MAX = 65_536;

    private final byte[] bytes;
    private final int end;
    private final int depthMax;
    private int position;
    private long items;
    private int depth;

    public BinaryInput(byte[] bytes, int position) {
        this(bytes, position, DEPTH_MAX);
    }

    public BinaryInput(byte[] bytes, int position, int depthMax) {
        this(bytes, position, bytes.length, depthMax);
    }

    /** Reads a record that ends within its array. */
    public static BinaryInput ofRange(byte[] bytes, int start, int end) {
        return new BinaryInput(bytes, start, end, DEPTH_MAX);
    }

    private BinaryInput(byte[] bytes, int position, int end, int depthMax) {
        this.end = end;
        this.depthMax = depthMax;
        this.bytes = bytes;
        this.position = position;
    }

    public int remaining() {
        return end - position;
    }

    public int readByte() throws ValueException {
        return bytes[skip(1)] & 0xff;
    }

    public boolean readBoolean() throws ValueException {
        byte value = bytes[skip(1)];
        if (value != 0 && value != 1) {
            throw damaged("a boolean is neither 0 nor 1");
        }
        return value == 1;
    }

    public int readInt() throws ValueException {
        long value = readLong();
        if (value != (int) value) {
            throw damaged("an int has more than 32 bits");
        }
        return (int) value;
    }

    public long readLong() throws ValueException {
        int first = bytes[skip(1)];
        return first >= 0 ? (first >>> 1) ^ -(first & 1) : readLong(first);
    }

    /** Reads the rest of a number of several bytes. Most lengths and indexes have one. */
    private long readLong(int first) throws ValueException {
        long zigzag = first & 0x7f;
        for (int shift = 7; ; shift += 7) {
            byte next = bytes[skip(1)];
            if (shift == 63 && (next & 0xfe) != 0) {
                throw damaged("a number has more than 64 bits");
            }
            zigzag |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return (zigzag >>> 1) ^ -(zigzag & 1);
            }
        }
    }

    public float readFloat() throws ValueException {
        return Float.intBitsToFloat((int) readLittleEndian(Float.BYTES));
    }

    public double readDouble() throws ValueException {
        return Double.longBitsToDouble(readLittleEndian(Double.BYTES));
    }

    /** Reads an unsigned number of up to eight bytes. */
    public long readLittleEndian(int length) throws ValueException {
        int start = skip(length);
        long value = 0;
        for (int i = length - 1; i >= 0; i--) {
            value = (value << 8) | (bytes[start + i] & 0xff);
        }
        return value;
    }

    /** Reads the length before bytes or text. */
    public int readLength() throws ValueException {
        long length = readLong();
        if (length < 0 || length > remaining()) {
            throw damaged("a length is beyond the record's end");
        }
        return (int) length;
    }

    /** Reads bytes after their length. */
    public byte[] readBytes() throws ValueException {
        return readFixed(readLength());
    }

    public byte[] readFixed(int length) throws ValueException {
        int start = skip(length);
        return Arrays.copyOfRange(bytes, start, start + length);
    }

    public String readString() throws ValueException {
        int length = readLength();
        int start = skip(length);
        String text = new String(bytes, start, length, UTF_8);
        if (text.indexOf('\uFFFD') >= 0) {
            try {
                UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes, start, length));
            } catch (CharacterCodingException e) {
                throw damaged("text is not UTF-8");
            }
        }
        return text;
    }

    /** Reads the unscaled digits of a decimal: two's complement, the highest byte first. */
    public BigDecimal readDecimal(int length, int scale) throws ValueException {
        if (length == 0) {
            throw damaged("a decimal has no digits");
        }
        if (length > DECIMAL_BYTES_MAX) {
            throw new ValueException("is a decimal of more than " + DECIMAL_BYTES_MAX + " bytes");
        }
        return length > Long.BYTES
                ? new BigDecimal(new BigInteger(bytes, skip(length), length), scale)
                : BigDecimal.valueOf(readBigEndian(length), scale);
    }

    /** Reads a signed number of one to eight bytes. */
    public long readBigEndian(int length) throws ValueException {
        int start = skip(length);
        long unscaled = bytes[start];
        for (int i = 1; i < length; i++) {
            unscaled = (unscaled << 8) | (bytes[start + i] & 0xff);
        }
        return unscaled;
    }

    /** Reads the index of a union's branch or an enum's symbol. */
    public int readIndex(int choices) throws ValueException {
        long index = readLong();
        if (index < 0 || index >= choices) {
            throw damaged("a union or an enum lacks the chosen entry");
        }
        return (int) index;
    }

    /** Reads the number of items in the next block of an array or a map; 0 after the last block. */
    public int readBlockCount() throws ValueException {
        long count = readLong();
        if (count < 0) {
            count = -count;
            readLength();
        }
        if (count < 0 || count > Math.min((long) bytes.length + EMPTY_ITEMS_MAX, Integer.MAX_VALUE) - items) {
            throw damaged("a count is beyond the record's size");
        }
        items += count;
        return (int) count;
    }

    /** Enters levels of a recursive value. */
    public void descend(int levels) throws ValueException {
        depth += levels;
        if (depth > depthMax) {
            throw tooDeep(depthMax);
        }
    }

    public void ascend(int levels) {
        depth -= levels;
    }

    public void requireEnd() throws ValueException {
        if (remaining() > 0) {
            throw damaged("bytes follow its end");
        }
    }

    public static ValueException damaged(String symptom) {
        return new ValueException("is damaged, or was written with another schema: " + symptom);
    }

    public static ValueException tooDeep(int depthMax) {
        return new ValueException("is nested more than " + depthMax + " levels deep");
    }

    /** Skips the next bytes if they equal the expected ones. */
    public boolean skipIfNext(byte[] expected) {
        int after = position + expected.length;
        boolean isEqual = after <= end && Arrays.equals(bytes, position, after, expected, 0, expected.length);
        if (isEqual) {
            position = after;
        }
        return isEqual;
    }

    /** Moves past the next bytes, and returns the position of the first. */
    public int skip(int length) throws ValueException {
        if (length > remaining()) {
            throw damaged("the record ends too early");
        }
        int start = position;
        position += length;
        return start;
    }
}
