package dev.millrace.connect.json;

import java.io.OutputStream;
import java.util.Arrays;

/** Collects a record's bytes. A generator writes most payloads at once, so the first array has the record's exact size. */
final class RecordOutput extends OutputStream {

    private final int prefixBytes;
    private final int suffixBytes;
    private byte[] bytes;
    private int size;

    private RecordOutput(byte[] prefix, int suffixBytes) {
        this.bytes = prefix; // It is full, so the first write copies it.
        this.size = prefix.length;
        this.prefixBytes = prefix.length;
        this.suffixBytes = suffixBytes;
    }

    static RecordOutput plain() {
        return new RecordOutput(new byte[0], 0);
    }

    /** Returns an output with room for the brace that ends an envelope. */
    static RecordOutput after(byte[] prefix) {
        return new RecordOutput(prefix, 1);
    }

    @Override
    public void write(int value) {
        reserve(1);
        bytes[size++] = (byte) value;
    }

    @Override
    public void write(byte[] source, int offset, int length) {
        reserve(length + suffixBytes);
        System.arraycopy(source, offset, bytes, size, length);
        size += length;
    }

    private void reserve(int more) {
        if (more > bytes.length - size) {
            int needed = Math.addExact(size, more);
            bytes = Arrays.copyOf(bytes, size == prefixBytes ? needed : Math.max(needed, size * 2));
        }
    }

    byte[] toByteArray() {
        return size == bytes.length ? bytes : Arrays.copyOf(bytes, size);
    }
}
