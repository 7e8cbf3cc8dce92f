package dev.millrace.streams.record;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Reads the encodings of {@link BinaryOutput}. Damaged input fails with {@link UnfitValueException}. */
public final class BinaryInput {

    /** The limit of nesting, well within a thread's stack. */
    public static final int DEPTH_MAX = 500;

    private final byte[] bytes;
    private int position;
    private int depth;

    public BinaryInput(byte[] bytes, int position) {
        this.bytes = bytes;
        this.position = position;
    }

    public int readByte() {
        return bytes[skip(1)] & 0xFF;
    }

    public long readLong() {
        long zigzag = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            int next = readByte();
            zigzag |= (long) (next & 0x7F) << shift;
            if (next < 0x80) {
                return (zigzag >>> 1) ^ -(zigzag & 1);
            }
        }
        throw damaged();
    }

    public int readInt() {
        long value = readLong();
        if (value != (int) value) {
            throw damaged();
        }
        return (int) value;
    }

    public long readFixed(int length) {
        int start = skip(length);
        long value = 0;
        for (int index = 0; index < length; index++) {
            value |= (bytes[start + index] & 0xFFL) << (8 * index);
        }
        return value;
    }

    public int readLength() {
        return requireLength(readLong());
    }

    /** Checks a number of bytes or items, which can't exceed the remaining bytes. */
    public int requireLength(long length) {
        if (length < 0 || length > bytes.length - position) {
            throw damaged();
        }
        return (int) length;
    }

    public byte[] readBytes() {
        return readRaw(readLength());
    }

    public byte[] readRaw(int length) {
        int start = skip(length);
        return Arrays.copyOfRange(bytes, start, position);
    }

    public String readString() {
        int length = readLength();
        return new String(bytes, skip(length), length, StandardCharsets.UTF_8);
    }

    /** Skips the next bytes if they equal the expected ones. */
    public boolean skipIfNext(byte[] expected) {
        int end = position + expected.length;
        boolean equal = end <= bytes.length && Arrays.equals(bytes, position, end, expected, 0, expected.length);
        if (equal) {
            position = end;
        }
        return equal;
    }

    /** Skips bytes, and returns the position of the first. */
    public int skip(int length) {
        if (length > bytes.length - position) {
            throw damaged();
        }
        position += length;
        return position - length;
    }

    /** Counts a level of nesting, until {@link #leave}. */
    public void enter() {
        if (++depth > DEPTH_MAX) {
            throw tooDeep();
        }
    }

    public void leave() {
        depth--;
    }

    public void requireEnd() {
        if (position != bytes.length) {
            throw damaged();
        }
    }

    public static UnfitValueException tooDeep() {
        return new UnfitValueException("the value is nested more than " + DEPTH_MAX + " levels deep: use a list");
    }

    public static UnfitValueException damaged() {
        return new UnfitValueException("the bytes are damaged, or have another format");
    }
}
