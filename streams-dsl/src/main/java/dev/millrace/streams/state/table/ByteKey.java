package dev.millrace.streams.state.table;

import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Bytes as the key of a hash table. The multiplier of {@link Arrays#hashCode} is too small for binary numbers. */
public record ByteKey(byte[] bytes) implements Comparable<ByteKey> {

    /** From this length on, the processor's checksum is faster than a loop. */
    private static final int LONG_KEY_BYTES = 32;

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ByteKey that && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return hash(bytes);
    }

    /** Returns a hash of which any bits may choose a bucket. It ends with the mixing steps of SplitMix64. */
    public static long spreadHash(byte[] bytes) {
        long mixed = hash(bytes) * 0x9E3779B97F4A7C15L;
        mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }

    static int hash(byte[] bytes) {
        if (bytes.length >= LONG_KEY_BYTES) {
            var checksum = new CRC32C();
            checksum.update(bytes);
            return (int) checksum.getValue();
        }
        int hash = 1;
        for (byte each : bytes) {
            hash = hash * 0x01000193 + each;
        }
        return hash;
    }

    @Override
    public int compareTo(ByteKey other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }
}
