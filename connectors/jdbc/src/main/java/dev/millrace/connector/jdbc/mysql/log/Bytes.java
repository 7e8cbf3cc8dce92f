package dev.millrace.connector.jdbc.mysql.log;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/** A cursor over a part of an array. Numbers are unsigned. */
final class Bytes {

    private final byte[] array;
    private final int end;
    private int at;

    Bytes(byte[] array) {
        this(array, 0, array.length);
    }

    Bytes(byte[] array, int start, int end) {
        this.array = array;
        this.at = start;
        this.end = end;
    }

    int remaining() {
        return end - at;
    }

    /** Returns a second cursor, this many bytes ahead. */
    Bytes ahead(int count) {
        return new Bytes(array, at + count, end);
    }

    /** Returns the index of the first skipped byte. */
    int skip(int count) {
        int start = Objects.checkFromIndexSize(at, count, end);
        at += count;
        return start;
    }

    Bytes slice(int count) {
        int start = skip(count);
        return new Bytes(array, start, at);
    }

    long littleEndian(int count) {
        long number = 0;
        for (int start = skip(count), i = at - 1; i >= start; i--) {
            number = (number << 8) | (array[i] & 0xFF);
        }
        return number;
    }

    long bigEndian(int count) {
        return Long.reverseBytes(littleEndian(count)) >>> (64 - 8 * count);
    }

    int integer(int count) {
        return (int) littleEndian(count);
    }

    /** Reads a number of the protocol's variable length. */
    int packed() {
        int first = integer(1);
        return first < 252 ? first : integer(first == 254 ? 8 : first - 250);
    }

    BitSet bits(int count) {
        return BitSet.valueOf(slice((count + 7) / 8).toArray()).get(0, count);
    }

    byte[] toArray() {
        return Arrays.copyOfRange(array, at, end);
    }

    String text(Charset charset) {
        return new String(array, at, remaining(), charset);
    }

    InputStream stream() {
        return new ByteArrayInputStream(array, at, remaining());
    }

    boolean isSameAs(@Nullable Bytes other) {
        return other != null && Arrays.equals(array, at, end, other.array, other.at, other.end);
    }

    /** Unpacks the rest of an event that MariaDB has compressed. */
    Bytes inflated() throws IOException {
        int size = (int) bigEndian(integer(1) & 7);
        try (InputStream in = new InflaterInputStream(stream())) {
            return new Bytes(in.readNBytes(size));
        }
    }
}
