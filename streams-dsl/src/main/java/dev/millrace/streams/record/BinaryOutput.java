package dev.millrace.streams.record;

import java.util.Arrays;

/** Collects bytes. Whole numbers, lengths and floating-point numbers have Avro's binary encoding. */
public final class BinaryOutput {

    private byte[] bytes;
    private int size;

    public BinaryOutput(int capacity) {
        bytes = new byte[capacity];
    }

    public void writeByte(int value) {
        reserve(1);
        bytes[size++] = (byte) value;
    }

    /** Writes a zigzag varint. */
    public void writeLong(long value) {
        reserve(sizeOf(value));
        long rest = (value << 1) ^ (value >> 63);
        for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
            bytes[size++] = (byte) (rest | 0x80);
        }
        bytes[size++] = (byte) rest;
    }

    /** Writes the lowest bytes of a number, the lowest first. */
    public void writeFixed(long value, int length) {
        reserve(length);
        for (int index = 0; index < length; index++) {
            bytes[size++] = (byte) (value >>> (8 * index));
        }
    }

    /** Writes bytes after their length. */
    public void writeBytes(byte[] value) {
        writeLong(value.length);
        writeRaw(value);
    }

    public void writeRaw(byte[] value) {
        reserve(value.length);
        System.arraycopy(value, 0, bytes, size, value.length);
        size += value.length;
    }

    /** Returns the bytes. Nothing may be written afterwards. */
    public byte[] toBytes() {
        return size == bytes.length ? bytes : Arrays.copyOf(bytes, size);
    }

    private static int sizeOf(long value) {
        return (Long.SIZE - Long.numberOfLeadingZeros(value ^ (value >> 63))) / 7 + 1;
    }

    /** Returns whether UTF-8 can hold a text: it has no half of a surrogate pair. */
    public static boolean fitsUtf8(String text) {
        for (int index = 0; index < text.length(); index++) {
            if (Character.isSurrogate(text.charAt(index))
                    && !Character.isSupplementaryCodePoint(text.codePointAt(index++))) {
                return false;
            }
        }
        return true;
    }

    private void reserve(int more) {
        if (more > bytes.length - size) {
            bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, Math.addExact(size, more)));
        }
    }
}
