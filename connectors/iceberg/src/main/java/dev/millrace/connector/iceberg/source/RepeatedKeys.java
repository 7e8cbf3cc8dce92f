package dev.millrace.connector.iceberg.source;

import dev.millrace.connector.iceberg.index.KeyHasher;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds a key that comes twice in a reading, which Iceberg allows. Beyond a million rows, it checks a sample of the keys. One thread. */
final class RepeatedKeys {

    private static final int HASHES_MAX = 1 << 20;

    private final KeyHasher hasher = new KeyHasher();
    private long[] hashes = new long[16];
    private int count;
    private boolean isFound;

    /** The sample has the hashes that end in this many zero bits. */
    private int zeroBits;

    void add(@Nullable Object[] key) {
        long hash = hasher.entry(key, 0).high();
        if (isFound || !isSampled(hash)) {
            return;
        }
        hashes = count < hashes.length ? hashes : Arrays.copyOf(hashes, 2 * count);
        hashes[count++] = hash;
        if (count == HASHES_MAX && !isFound()) {
            zeroBits++;
            hashes = Arrays.stream(hashes, 0, count).filter(this::isSampled).toArray();
            count = hashes.length;
        }
    }

    private boolean isSampled(long hash) {
        return Long.numberOfTrailingZeros(hash) >= zeroBits;
    }

    boolean isFound() {
        Arrays.sort(hashes, 0, count);
        isFound = IntStream.range(1, count).anyMatch(i -> hashes[i] == hashes[i - 1]);
        return isFound;
    }
}
