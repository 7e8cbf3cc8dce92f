package dev.millrace.connector.jdbc.sink.offset;

import dev.millrace.connector.jdbc.database.RecordDigest;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A set of row keys, each represented by a hash of 63 bits in a long. The set is built from a list of changes. In a change, the remaining lowest bit is 1 if
 * the key was deleted, and 0 if it was written. The hashes are stored in the target database, so the hash function must never change. One thread.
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

    /** Hashes the {@link dev.millrace.connector.jdbc.sink.row.value.ColumnText} of a row's first columns. */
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
