package dev.millrace.connector.jdbc.sink.offset;

import dev.millrace.connector.jdbc.database.RecordDigest;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A set of row keys, each represented by a 63-bit hash. The set is built from a list of changes. A change is a long with the hash in its upper 63 bits, and
 * with 1 in its lowest bit if the key was deleted. The hashes are stored in the target database, so the hash function must never change. One thread.
 */
public final class KeySet {

    static final long DELETED = 1;

    private final long[] sorted;
    private final BitSet present = new BitSet();

    /** Applies changes in their order. */
    public KeySet(long[] changes) {
        sorted = LongStream.of(changes).map(change -> change & ~DELETED).toArray();
        Arrays.sort(sorted);
        for (long change : changes) {
            // A hash may occur several times, but the search always finds the same index for it.
            present.set(Arrays.binarySearch(sorted, change & ~DELETED), (change & DELETED) == 0);
        }
    }

    /** Returns the hash of a row's key, which is the first {@code keys} texts. The texts have the form that {@code ColumnText} defines. */
    public static long hash(@Nullable String[] texts, int keys) {
        return RecordDigest.hashOfTexts(texts, keys) & ~DELETED;
    }

    public boolean contains(long hash) {
        int index = Arrays.binarySearch(sorted, hash);
        return index >= 0 && present.get(index);
    }

    public void remove(long hash) {
        int index = Arrays.binarySearch(sorted, hash);
        if (index >= 0) {
            present.clear(index);
        }
    }

    public int size() {
        return present.cardinality();
    }

    public LongStream stream() {
        return present.stream().mapToLong(index -> sorted[index]);
    }
}
